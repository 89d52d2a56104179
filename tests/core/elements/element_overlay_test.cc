// The overlay against a plain map that is changed in place.
#include "core/elements/element_overlay.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "core/base/slices.h"
#include "tests/core/elements/map_view.h"

namespace paxosstore {
namespace {

using Listed = std::vector<std::pair<std::string, std::string>>;

// Names that are prefixes and neighbours of each other, with the extreme bytes.
const std::vector<std::string> kNames = {std::string(1, '\0'), "a",    "aa",  "ab", "b", "ba", "c",
                                         "\x7f\xff",           "\x80", "\xff"};

rc::Gen<std::string> GenName() { return rc::gen::elementOf(kNames); }
// Also none: from the beginning, to the end.
rc::Gen<std::string> GenBound() {
  return rc::gen::oneOf(GenName(), GenName(), rc::gen::just(std::string()));
}
// Whatever the size is that a case is to have.
int Below(int bound) { return *rc::gen::resize(rc::kNominalSize, rc::gen::inRange(0, bound)); }

struct Step {
  int what = 0;  // 0, 1: put; 2: delete; 3: delete a range
  std::string name, second;
};

std::vector<Step> AnySteps() {
  std::vector<Step> steps;
  const int count = Below(30);
  for (int i = 0; i < count; ++i) {
    Step step{Below(4), {}, std::to_string(i)};
    step.name = step.what == 3 ? *GenBound() : *GenName();
    if (step.what == 3) step.second = *GenBound();
    steps.push_back(std::move(step));
  }
  return steps;
}

void Do(const Step& step, ElementOverlay& overlay, ElementMap& twin) {
  if (step.what < 2) {
    overlay.Put(step.name, step.second);
    twin[step.name] = step.second;
  } else if (step.what == 2) {
    overlay.Delete(step.name);
    twin.erase(step.name);
  } else {
    overlay.DeleteRange(step.name, step.second);
    ApplyTo({false, {{ElementOp::Kind::kDeleteRange, step.name, step.second}}}, twin);
  }
}

Listed InMap(const ElementMap& map, const std::string& from, const std::string& to) {
  Listed listed;
  for (const auto& [name, value] : map) {
    if (name >= from && (to.empty() || name < to)) listed.emplace_back(name, value);
  }
  return listed;
}

Listed Scanned(ElementOverlay& overlay, const std::string& from, const std::string& to,
               size_t limit = 1000) {
  Listed listed;
  overlay.Scan(from, to, [&](std::string_view name, std::string_view value) {
    listed.emplace_back(name, value);
    return listed.size() < limit;
  });
  return listed;
}

Listed ScannedBack(ElementOverlay& overlay, const std::string& from, const std::string& to,
                   size_t limit = 1000) {
  Listed listed;
  overlay.ScanBack(from, to, [&](std::string_view name, std::string_view value) {
    listed.emplace_back(name, value);
    return listed.size() < limit;
  });
  return listed;
}

void ExpectSame(ElementOverlay& overlay, const ElementMap& twin) {
  for (const std::string& name : kNames) {
    const auto it = twin.find(name);
    const auto got = overlay.Get(name);
    RC_ASSERT(got.has_value() == (it != twin.end()));
    if (got.has_value()) RC_ASSERT(*got == it->second);
  }
  const std::string from = *GenBound();
  const std::string to = *GenBound();
  Listed listed = InMap(twin, from, to);
  RC_ASSERT(Scanned(overlay, from, to) == listed);
  Listed reversed(listed.rbegin(), listed.rend());
  RC_ASSERT(ScannedBack(overlay, from, to) == reversed);
  const size_t limit = 1 + static_cast<size_t>(Below(3));
  if (listed.size() > limit) listed.resize(limit);
  if (reversed.size() > limit) reversed.resize(limit);
  RC_ASSERT(Scanned(overlay, from, to, limit) == listed);
  RC_ASSERT(ScannedBack(overlay, from, to, limit) == reversed);
  RC_ASSERT(overlay.status().ok());
}

ElementMap AnyMap() {
  ElementMap map;
  for (const std::string& name : kNames) {
    if (Below(2) == 0) map[name] = "base";
  }
  return map;
}

RC_GTEST_PROP(ElementOverlayProperty, ReadsAsAMapAndItsBatchMakesThatMapOfTheBase, ()) {
  ElementMap base = AnyMap();
  const MapView view(&base);
  ElementOverlay overlay(&view);
  ElementMap twin = base;
  for (const Step& step : AnySteps()) {
    Do(step, overlay, twin);
    ExpectSame(overlay, twin);
  }
  RC_ASSERT(overlay.changed() == !overlay.Batch().empty());
  const auto decoded = DecodeElementBatch(Encode(overlay.Batch()));
  RC_ASSERT(decoded.ok());
  RC_ASSERT(*decoded == overlay.Batch());
  ElementMap applied = base;
  ApplyTo(*decoded, applied);
  RC_ASSERT(applied == twin);
}

RC_GTEST_PROP(ElementOverlayProperty, WithoutABaseItIsAMap, ()) {
  ElementOverlay overlay;
  ElementMap twin;
  for (const Step& step : AnySteps()) {
    Do(step, overlay, twin);
    ExpectSame(overlay, twin);
  }
  ElementMap held;
  for (const auto& [name, value] : overlay.changes()) held[name] = value.value();
  RC_ASSERT(held == twin);
  ElementMap applied;
  ApplyTo(overlay.Batch(), applied);
  RC_ASSERT(applied == twin);
  // Two that hold the same are equal, however they came to it.
  ElementOverlay other;
  for (const auto& [name, value] : twin) other.Put(name, value);
  RC_ASSERT(other == overlay);
}

RC_GTEST_PROP(ElementOverlayProperty, RollingBackRestoresTheSavepoint, ()) {
  const ElementMap base = AnyMap();
  const MapView view(&base);
  ElementOverlay overlay(&view);
  ElementMap twin = base, undone;
  for (const Step& step : AnySteps()) Do(step, overlay, twin);
  const ElementOverlay before = overlay;
  overlay.SetSavepoint();
  for (const Step& step : AnySteps()) Do(step, overlay, undone);
  overlay.RollBack();
  RC_ASSERT(overlay == before);
  ExpectSame(overlay, twin);
}

// A script that empties a queue scans for the first element again and again.
TEST(ElementOverlayTest, ScansDoNotPassTheSameDeletionsAgain) {
  ElementMap base;
  for (int i = 1000; i < 2000; ++i) base[std::to_string(i)] = "v";
  for (const auto scan : {Scanned, ScannedBack}) {
    const MapView view(&base);
    ElementOverlay overlay(&view);
    for (int i = 0; i < 1000; ++i) {
      const std::string next = std::to_string(scan == Scanned ? 1000 + i : 1999 - i);
      ASSERT_EQ(scan(overlay, "", "", 1), (Listed{{next, "v"}}));
      overlay.Delete(next);
    }
    EXPECT_LT(view.reads(), 20'000u);
    overlay.Put("1500", "new");
    EXPECT_EQ(scan(overlay, "", "", 9), (Listed{{"1500", "new"}}));
  }
}

// It keeps no more than what differs: ranges do not overlap, and nothing in them is deleted again.
RC_GTEST_PROP(ElementOverlayProperty, TheBatchIsWithoutWaste, ()) {
  ElementMap base = AnyMap();
  const MapView view(&base);
  ElementOverlay overlay(&view);
  ElementMap twin = base;
  for (const Step& step : AnySteps()) Do(step, overlay, twin);
  const ElementBatch batch = overlay.Batch();
  bool first = true;
  std::string end;
  for (const ElementOp& op : batch.ops) {
    RC_ASSERT(!batch.clear || op.kind == ElementOp::Kind::kPut);
    if (op.kind == ElementOp::Kind::kDeleteRange) {
      RC_ASSERT(first || (!end.empty() && end < op.name));
      end = op.value;
      first = false;
    }
    for (const ElementOp& range : batch.ops) {
      if (op.kind != ElementOp::Kind::kDelete) continue;
      if (range.kind != ElementOp::Kind::kDeleteRange) continue;
      RC_ASSERT(op.name < range.name || (!range.value.empty() && op.name >= range.value));
    }
  }
}

// Whichever read fails, none of what is read afterwards is wrong: it is absent, and status() tells.
RC_GTEST_PROP(ElementOverlayProperty, AFailedReadIsKeptInMind, ()) {
  ElementMap base = AnyMap();
  const MapView view(&base, static_cast<uint64_t>(Below(12)));
  ElementOverlay overlay(&view);
  ElementMap twin = base;
  for (const Step& step : AnySteps()) Do(step, overlay, twin);
  for (int i = 0; i < 4; ++i) {
    const std::string name = *GenName();
    const auto got = overlay.Get(name);
    if (overlay.status().ok()) RC_ASSERT(got.has_value() == twin.contains(name));
    if (!overlay.status().ok()) RC_ASSERT(!got.has_value());
    const bool failed_before = !overlay.status().ok();
    const bool back = Below(2) == 1;
    const Listed listed = back ? ScannedBack(overlay, {}, {}) : Scanned(overlay, {}, {});
    if (failed_before) RC_ASSERT(listed.empty());
    if (overlay.status().ok()) RC_ASSERT(listed.size() == twin.size());
    for (const auto& [key, value] : listed) RC_ASSERT(twin.at(key) == value);
  }
  if (!overlay.status().ok()) RC_ASSERT(overlay.status().code() == absl::StatusCode::kDataLoss);
}

TEST(ElementOverlayTest, ADeletedRangeIsPassedInOneLeap) {
  ElementMap base;
  for (int i = 1000; i < 9000; ++i) base[std::to_string(i)] = "v";
  const MapView view(&base);
  ElementOverlay overlay(&view);
  overlay.DeleteRange("1001", "8999");
  EXPECT_EQ(Scanned(overlay, {}, {}).size(), 2u);
  EXPECT_EQ(ScannedBack(overlay, {}, {}).size(), 2u);
  EXPECT_LT(view.reads(), 20u);
}

TEST(ElementOverlayTest, AScanReadsNoFurtherThanItIsAskedTo) {
  ElementMap base;
  for (int i = 1000; i < 9000; ++i) base[std::to_string(i)] = "v";
  const MapView view(&base);
  ElementOverlay overlay(&view);
  EXPECT_EQ(Scanned(overlay, "2", {}, 3).size(), 3u);
  EXPECT_EQ(ScannedBack(overlay, {}, "8", 3).size(), 3u);
  EXPECT_EQ(Scanned(overlay, "5000", "5003").size(), 3u);
  EXPECT_LT(view.reads(), 30u);
}

TEST(ElementOverlayTest, ClearingAllNeedsNothingOfTheBaseAnyMore) {
  const ElementMap base = {{"a", "1"}, {"b", "2"}};
  const MapView view(&base, 0);
  ElementOverlay overlay(&view);
  overlay.Put("c", "3");
  overlay.DeleteRange("b", {});
  overlay.DeleteRange({}, "b");
  overlay.Put("d", "4");
  EXPECT_EQ(Scanned(overlay, {}, {}), (Listed{{"d", "4"}}));
  EXPECT_FALSE(overlay.Get("a").has_value());
  EXPECT_TRUE(overlay.status().ok());
  EXPECT_EQ(overlay.Batch(), (ElementBatch{true, {{ElementOp::Kind::kPut, "d", "4"}}}));
}

TEST(ElementOverlay, PausesBetweenElementsUntilItsTaskIsDropped) {
  ElementMap base;
  for (char c = 'a'; c < 'k'; ++c) base[std::string(1, c)] = "v";
  const MapView view(&base);
  for (const auto& [slices, read] : std::vector<std::pair<int, size_t>>{{1, 3}, {2, 6}, {4, 10}}) {
    ElementOverlay overlay(&view);
    overlay.SetPace(3);
    size_t scanned = 0;
    {
      SlicedTask task([&] { scanned = Scanned(overlay, "", "").size(); });
      for (int i = 1; i <= slices; ++i) EXPECT_EQ(task.RunSlice(), i < 4);
    }
    EXPECT_EQ(scanned, read);
    EXPECT_EQ(absl::IsCancelled(overlay.status()), read < 10);
    EXPECT_EQ(overlay.Get("a").has_value(), read == 10) << "after that it reads nothing more";
  }
}

TEST(ElementOverlay, ALargeElementCountsAsSeveral) {
  const ElementMap base = {{"a", std::string(10'000, 'x')}, {"b", "v"}};
  const MapView view(&base);
  ElementOverlay overlay(&view);
  overlay.SetPace(10);
  WorkLimit limit(paxsim::Seconds(1));
  EXPECT_EQ(Scanned(overlay, "", "").size(), 1u);
  EXPECT_TRUE(absl::IsCancelled(overlay.status()));
}

TEST(ElementOverlay, ALargeBatchIsCollectedAndEncodedInSlices) {
  const ElementMap base;
  const MapView view(&base);
  ElementOverlay overlay(&view);
  for (int i = 0; i < 1000; ++i) overlay.Put(std::to_string(i), std::string(16'000, 'v'));
  SlicedTask task([&] { EXPECT_FALSE(Encode(overlay.Batch()).empty()); });
  int pauses = 0;
  while (task.RunSlice()) ++pauses;
  EXPECT_GE(pauses, 6);
}

}  // namespace
}  // namespace paxosstore
