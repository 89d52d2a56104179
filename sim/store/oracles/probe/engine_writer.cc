#include "sim/store/oracles/probe/engine_writer.h"

#include <algorithm>
#include <utility>

#include "core/base/object_of_key.h"
#include "core/elements/double_buffered_engine.h"

namespace paxosstore::sim {
namespace {

// Returns a different name for each number. Many names are prefixes of others, and they consist of
// the bytes that encodings treat specially.
std::string BinaryName(uint64_t number) {
  constexpr char kBytes[] = {'\0', '\1', 'a', '\xff'};
  std::string name;
  for (++number; number > 0; number = (number - 1) / 4) name.insert(0, 1, kBytes[(number - 1) % 4]);
  return name;
}

}  // namespace

EngineWriter::EngineWriter(EngineHost* host, uint64_t seed) : host_(host), random_(seed, nullptr) {
  for (uint64_t i = uint64_t{1} << random_.Below(5); i > 0; --i) {
    const std::string marker(random_.Below(8) == 0 ? kPrefixMarker : "");
    const std::string object = marker + kPrefix + BinaryName(i - 1);
    objects_.push_back(random_.Below(8) == 0 ? AlternateNameOf(object) : object);
  }
}

// The last objects are rarely drawn, so their data stays in old files.
const std::string& EngineWriter::DrawObject() {
  if (is_single_object_) return objects_.front();
  return objects_[random_.Below(1 + random_.Below(objects_.size()))];
}

std::string EngineWriter::DrawName() {
  last_name_ = (last_name_ + (random_.Below(3) == 0 ? random_.Below(names_) : 1)) % names_;
  // The length of a few names needs two bytes.
  return BinaryName(last_name_) + std::string(last_name_ % 32 >= 30 ? 130 : 0, 'n');
}

ElementOp EngineWriter::DrawOp() {
  if (random_.Below(ranges_one_in_) == 0) {
    const auto bound = [this] { return random_.Below(6) == 0 ? std::string() : DrawName(); };
    return {ElementOp::Kind::kDeleteRange, bound(), bound()};
  }
  if (random_.Below(deletes_one_in_) == 0) return {ElementOp::Kind::kDelete, DrawName(), {}};
  std::string value = std::to_string(random_.Next());
  value.resize(random_.Below(random_.Below(64) == 0 ? 1500 : value_bytes_max_), '~');
  return {ElementOp::Kind::kPut, DrawName(), std::move(value)};
}

void EngineWriter::Write() {
  const std::string& object = DrawObject();
  StorageEngine& engine = host_->engine();
  if (random_.Below(drops_one_in_) == 0) return host_->OnResult(engine.Drop(object));
  ElementBatch batch;
  batch.clear = random_.Below(drops_one_in_) == 0;
  for (uint64_t ops = random_.Below(uint64_t{2} << random_.Below(4)); ops > 0; --ops)
    batch.ops.push_back(DrawOp());
  // This value exceeds the highest compression ratio that an LSM-tree accepts in its tables.
  if (random_.Below(1000) == 0 && host_->unchecked().KindOf(object) == storage::EngineKind::kLsm)
    batch.ops.push_back({ElementOp::Kind::kPut, DrawName(), std::string(100'000, '-')});
  if (engine.Applied(object) == EntryId() && random_.Below(3) != 0)
    return host_->OnResult(engine.Import(object, batch, std::to_string(++imports_)));
  Apply(object, batch);
  host_->reader().OnApplied(object, batch);
}

void EngineWriter::Apply(const std::string& object, const ElementBatch& batch) {
  const EntryId entry(last_entries_[object] += random_.Below(8) == 0 ? 3 : 1);
  host_->OnResult(host_->engine().Apply(object, entry, batch));
}

}  // namespace paxosstore::sim
