#include "core/model/lists/list.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "tests/core/elements/map_view.h"
#include "tests/core/model/run_command.h"

namespace paxosstore::model {
namespace {

TEST(ListSpan, APlaceIsAlwaysFoundBetweenTwoOthers) {
  for (const End near : {End::kLeft, End::kRight}) {
    std::string left = FirstPlace(), right = PlaceAfter(left, 1);
    for (int i = 0; i < 10'000; ++i) {
      const std::string between = PlaceBetween(left, right, near);
      ASSERT_LT(left, between);
      ASSERT_LT(between, right);
      (near == End::kLeft ? left : right) = between;
    }
    EXPECT_LT(left.size() + right.size(), 100u) << "elements at the same spot make long names";
  }
}

TEST(ListSpan, APlaceIsFoundWhicheverSideIsTakenNext) {
  std::string left = FirstPlace(), right = PlaceAfter(left, 3);
  for (int i = 0; i < 200; ++i) {
    const std::string between = PlaceBetween(left, right, i % 3 == 0 ? End::kLeft : End::kRight);
    ASSERT_LT(left, between);
    ASSERT_LT(between, right);
    (i % 2 == 0 ? left : right) = between;
  }
}

TEST(ListSpan, OnlyWhatFitsTheNumberOfElementsIsRead) {
  const std::string first = FirstPlace(), third = PlaceAfter(first, 2);
  EXPECT_TRUE(DecodeListSpan(Encode({first, third, false}), 3).has_value());
  EXPECT_FALSE(DecodeListSpan(Encode({first, third, false}), 2).has_value());
  EXPECT_TRUE(DecodeListSpan(Encode({first, third, true}), 2).has_value());
  EXPECT_FALSE(DecodeListSpan(Encode({third, first, true}), 2).has_value());
  EXPECT_FALSE(DecodeListSpan(Encode({first, first, false}), 0).has_value());
  EXPECT_FALSE(DecodeListSpan(Encode({"1", "2", true}), 2).has_value());
  EXPECT_FALSE(DecodeListSpan("", 1).has_value());
}

// A list in an engine, and what commands read of it.
class StoredList {
 public:
  explicit StoredList(int elements) {
    std::vector<std::string> push = {"RPUSH", "l"};
    for (int i = 0; i < elements; ++i) push.push_back(std::to_string(i));
    Reads(push);
  }
  uint64_t Reads(const std::vector<std::string>& argv) {
    const MapView view(&elements_);
    ElementOverlay overlay(&view);
    const Evaluation result = Evaluate(std::get<Command>(ParseCommand(argv)), head_, overlay);
    EXPECT_NE(result.reply.kind, Reply::Kind::kError) << ToString(result.reply);
    ApplyTo(overlay.Batch(), elements_);
    return view.reads();
  }

 private:
  ObjectState head_;
  ElementMap elements_;
};

TEST(List, CommandsReadWhatTheyTouchAndNotTheWholeList) {
  StoredList list(10'000);
  const std::vector<std::vector<std::string>> commands = {{"LPUSH", "l", "a", "b"},
                                                          {"RPUSH", "l", "c"},
                                                          {"LPOP", "l"},
                                                          {"RPOP", "l"},
                                                          {"LINDEX", "l", "5000"},
                                                          {"LSET", "l", "5000", "x"},
                                                          {"LLEN", "l"},
                                                          {"LRANGE", "l", "5000", "5001"},
                                                          {"LTRIM", "l", "0", "-2"},
                                                          {"LTRIM", "l", "500", "-500"},
                                                          {"RPOPLPUSH", "l", "l"}};
  for (const auto& command : commands) EXPECT_LE(list.Reads(command), 4u) << command[0];
  list.Reads({"LINSERT", "l", "BEFORE", "600", "y"});  // from here on there are gaps
  for (const char* command : {"LPOP", "RPOP"}) EXPECT_LE(list.Reads({command, "l"}), 6u);
  EXPECT_LE(list.Reads({"LINDEX", "l", "3"}), 8u);
  EXPECT_LE(list.Reads({"LINDEX", "l", "-3"}), 8u);
}

}  // namespace
}  // namespace paxosstore::model
