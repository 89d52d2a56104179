// A run of the Main/Delta engine's main part. First its index from any bytes; then a run whose one
// block is any bytes, with all checksums right: a walk over it ends, with or without data loss.
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "core/base/check.h"
#include "core/base/crc32c.h"
#include "sim/store/oracles/probe/image_disk.h"
#include "storage/main_delta/table_view.h"
#include "tests/fuzz/target.h"

namespace {

using namespace paxosstore::storage::main_delta;  // NOLINT

void DecodeAnyIndex(std::string_view bytes) {
  if (bytes.empty()) return;
  const uint64_t blocks_bytes = static_cast<uint8_t>(bytes[0]);
  const std::optional<RunIndex> index = DecodeIndex(bytes.substr(1), blocks_bytes);
  if (!index.has_value()) return;
  CHECK(EncodeIndex(*index) == bytes.substr(1));
  uint64_t end = 0;
  for (const BlockPlace& block : *index) {
    CHECK_EQ(block.offset, end);
    end += block.bytes;
  }
  CHECK_EQ(end, blocks_bytes);
}

std::shared_ptr<const Run> RunOfOneBlock(const std::string& block) {
  const std::string index = EncodeIndex({{"a", 0, block.size(), paxosstore::Crc32c(block)}});
  paxosstore::sim::DiskImage image;
  image["main"] = std::make_shared<paxosstore::sim::ImageFile>();
  image["main"]->Write(0, block + index);
  auto file = std::make_shared<MainFile>();
  file->name = "main";
  file->bytes = block.size() + index.size();
  file->file =
      *paxosstore::sim::ImageDisk(image, nullptr).Open("main", paxosstore::OpenMode::kExisting);
  RunPlace place;
  place.blocks_bytes = block.size();
  place.index_bytes = index.size();
  place.index_crc = paxosstore::Crc32c(index);
  place.first = "a";
  return std::make_shared<Run>(std::move(file), std::move(place));
}

void WalkOver(const TableView& view, size_t steps_max) {
  const auto cursor = view.NewCursor();
  size_t steps = 0;
  for (cursor->SeekToFirst(); cursor->Valid(); cursor->Next()) CHECK_LE(++steps, steps_max);
  steps = 0;
  for (cursor->SeekToLast(); cursor->Valid(); cursor->Previous()) CHECK_LE(++steps, steps_max);
  std::string value;
  for (const char* name : {"a", "b", "row"}) view.Get(name, &value).IgnoreError();
}

}  // namespace

FUZZ_TARGET(main_delta_run) {
  const std::string bytes(reinterpret_cast<const char*>(data), size);
  DecodeAnyIndex(bytes);
  const std::vector<std::shared_ptr<const Run>> runs = {RunOfOneBlock(bytes)};
  WalkOver(TableView(std::make_shared<MainPart>(runs), {}), size);
  return 0;
}
