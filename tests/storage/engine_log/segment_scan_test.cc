// Which groups of a segment count: a torn one at the end does not, and what is left of a damaged
// one does.
#include "storage/engine_log/segment_scan.h"

#include <gtest/gtest.h>

#include <string>

namespace paxosstore::storage::engine_log {
namespace {

constexpr LogMark kScanMark{0x1122334455667788};
constexpr SegmentNumber kSegment{3};

// Records are letters; a dot stands for one that is not sound.
class Letters final : public GroupReader {
 public:
  bool Read(std::string_view payload, Place) override {
    sound_.clear();
    for (const char c : payload) {
      if (c >= 'a' && c <= 'z') sound_ += c;
    }
    return sound_.size() == payload.size();
  }
  void Take() override { taken += "(" + sound_ + ")"; }
  std::string taken;

 private:
  std::string sound_;
};

class Image {
 public:
  Image& Group(const std::string& payload) {
    bytes_.resize(AlignGroup(bytes_.size()));
    std::string group(kGroupHeaderBytes, '\0');
    EncodeGroupHeader({{kSegment, bytes_.size()}, static_cast<uint32_t>(payload.size())}, kScanMark,
                      group.data());
    last_ = bytes_.size();
    bytes_ += group + payload;
    return *this;
  }
  Image& LoseLastHeader() {
    bytes_[last_] = 'x';
    return *this;
  }
  Image& CutLastByte() {
    bytes_.pop_back();
    return *this;
  }
  std::string Taken() {
    Letters letters;
    scan = ScanSegment(bytes_, kScanMark, kSegment, letters);
    return letters.taken;
  }
  SegmentScan scan;

 private:
  std::string bytes_ = std::string(kFirstGroup, '\0');
  uint64_t last_ = 0;
};

TEST(SegmentScan, TakesSoundGroupsInTheirOrder) {
  Image image;
  EXPECT_EQ(image.Group("abc").Group("de").Taken(), "(abc)(de)");
  EXPECT_EQ(image.scan.last_group, AlignGroup(kFirstGroup + kGroupHeaderBytes + 3));
  EXPECT_FALSE(image.scan.damaged);
}

TEST(SegmentScan, ATornLastGroupCountsAsNeverWritten) {
  Image image;
  EXPECT_EQ(image.Group("abc").Group("d.").Taken(), "(abc)");
  EXPECT_EQ(image.scan.end, kFirstGroup + kGroupHeaderBytes + 3u);
  EXPECT_FALSE(image.scan.damaged);
  EXPECT_EQ(Image().Group("abc").Group("de").LoseLastHeader().Taken(), "(abc)");
}

TEST(SegmentScan, OfDamageBeforeASoundGroupEachSoundRecordCounts) {
  Image image;
  EXPECT_EQ(image.Group("a.c").Group("de").Taken(), "(ac)(de)");
  EXPECT_TRUE(image.scan.damaged);
  EXPECT_EQ(Image().Group("a").LoseLastHeader().Group("de").Taken(), "(a)(de)");
}

TEST(SegmentScan, TheHeaderOfATruncatedGroupShowsThatTheGroupBeforeItWasDurable) {
  Image image;
  EXPECT_EQ(image.Group("a").LoseLastHeader().Group("de").CutLastByte().Taken(), "(a)");
  EXPECT_TRUE(image.scan.damaged);
}

// A merge copies what counts, so it has to read that far.
TEST(SegmentScan, WhatCountsMayEndBehindTheLastSoundGroup) {
  Image image;
  EXPECT_EQ(image.Group("abc").Group("d.f").Group("g.").Taken(), "(abc)(df)");
  EXPECT_EQ(image.scan.end, kFirstGroup + kGroupHeaderBytes + 3u);
  const uint64_t second = AlignGroup(image.scan.end);
  EXPECT_EQ(image.scan.taken_end, AlignGroup(second + kGroupHeaderBytes + 3));
}

}  // namespace
}  // namespace paxosstore::storage::engine_log
