// The bytes: the worked example of storage/main_delta/FORMAT.md, and what does not decode.
#include "storage/main_delta/format.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "core/base/crc32c.h"
#include "storage/log/file_format.h"
#include "storage/main_delta/delta_recovery.h"
#include "tests/storage/format_page.h"
#include "tests/storage/main_delta/damaged_disk.h"

namespace paxosstore::storage::main_delta {
namespace {

TEST(MainDeltaFormat, TheWorkedExampleIsWhatTheEngineWrites) {
  DamagedDisk disk({});
  MainDeltaOptions options;
  options.delta_bytes_min = 0;
  ASSERT_TRUE(disk.Open(options).ok());
  disk.engine().Start();
  ElementBatch rows;
  rows.ops.push_back({ElementOp::Kind::kPut, "row-1", "x"});
  rows.ops.push_back({ElementOp::Kind::kPut, "row-2", "yz"});
  ASSERT_TRUE(disk.engine().Apply("t", EntryId(1), rows).ok());
  ASSERT_TRUE(disk.Settle());
  Files files = disk.Contents();
  ASSERT_EQ(files.size(), 2u);
  EXPECT_EQ(InHex(FilesInPage("storage/main_delta/FORMAT.md")),
            InHex({files["md-log-000001"], files["md-main-000001"]}));
}

TEST(MainDeltaFormat, ALogFileOfFormat1IsRefused) {
  const std::string header =
      absl::HexStringToBytes("895058534d444c317dac8a790100000001000000000000000000000000000000");
  DamagedDisk disk(Files{{"md-log-000001", header}});
  const absl::Status opened = disk.Open({});
  EXPECT_TRUE(absl::IsFailedPrecondition(opened)) << opened;
  EXPECT_NE(opened.ToString().find("is a delta log of format 1"), std::string::npos) << opened;
}

TEST(MainDeltaFormat, NoFlippedBitMakesAMainPartLookLikeAnotherFormat) {
  const std::string header = EncodeMainHeader(1) + std::string(64, '\0');
  for (size_t bit = 0; bit < header.size() * 8; ++bit) {
    std::string damaged = header;
    damaged[bit / 8] = static_cast<char>(damaged[bit / 8] ^ 1 << bit % 8);
    EXPECT_EQ(CheckFormat("md-main-000001", damaged), absl::OkStatus()) << "bit " << bit;
  }
}

TEST(MainDeltaFormat, ARecordComesBackOnlyWhereItBelongs) {
  LogRecord record;
  record.kind = LogRecord::Kind::kDrop;
  record.object = "object";
  const engine_log::Place place{SegmentNumber(3), 4711};
  std::string bytes;
  AppendFramed(Encode(record), place, bytes);
  const auto reads = [](const std::string& from, engine_log::Place at) {
    std::string object;
    const bool sound =
        ReadFramed(from, at, [&](const Lsn&, LogRecord found) { object = found.object; });
    return sound && object == "object";
  };
  EXPECT_FALSE(reads(bytes, {SegmentNumber(4), 4711}));
  EXPECT_FALSE(reads(bytes, {SegmentNumber(3), 4712}));
  ExpectEveryFlippedBitIsSeen(bytes, [&](const std::string& from) { return reads(from, place); });
}

// As a later version of this program would write it: the same header but for version and sum.
std::string OfNextVersion(std::string header) {
  ++header[12];
  const uint32_t crc = Crc32c(std::string_view(header).substr(12));
  for (int i = 0; i < 4; ++i) header[8 + i] = static_cast<char>(crc >> (8 * i));
  return header;
}

TEST(MainDeltaFormat, FilesOfAnotherVersionAreRefusedAndLeftAlone) {
  const std::string log =
      engine_log::EncodeSegmentHeader(LogOptions({}).magic, {2, LogMark(1), SegmentNumber(1)});
  for (const Files& files : {Files{{"md-log-000001", OfNextVersion(log)}},
                             Files{{"md-main-000001", OfNextVersion(EncodeMainHeader(1))}}}) {
    DamagedDisk disk(files);
    const absl::Status opened = disk.Open({});
    EXPECT_TRUE(absl::IsFailedPrecondition(opened)) << opened;
    EXPECT_EQ(disk.Contents(), files);
  }
}

TEST(MainDeltaFormat, FileNamesComeBackAndNothingElseIsOne) {
  EXPECT_EQ(MainFileName(17), "md-main-000017");
  EXPECT_EQ(ParseMainFileName(MainFileName(12'345'678)), 12'345'678u);
  for (const char* name : {"", "md-main-", "md-main-17", "md-main-00001x", "md-main-0000017",
                           "md-main-000000", "md-log-000017", "md-main- 00017"}) {
    EXPECT_FALSE(ParseMainFileName(name).has_value()) << name;
  }
}

}  // namespace
}  // namespace paxosstore::storage::main_delta
