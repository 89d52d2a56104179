#include <gmock/gmock.h>
#include <paxsim/test.h>

#include <map>

namespace paxsim {
namespace {

enum class Colour { kRed, kGreen };
struct Inner {
  std::string text;
  Colour colour;
};
struct Outer {
  Inner inner;
  std::vector<NodeId> nodes;
  std::optional<int> maybe;
  std::map<int, bool> map;
  std::shared_ptr<int> pointer;
  Duration duration;
};

TEST(Show, PrintsNestedValuesWithoutAddresses) {
  const Outer outer{{"a", Colour::kGreen}, {NodeId(1), NodeId(2)},   std::nullopt,
                    {{3, true}},           std::make_shared<int>(4), Seconds(1)};
  EXPECT_EQ(Show(outer), R"(Outer{Inner{"a", 1}, [1, 2], none, [3: true], 4, 1.000000s})");
}

}  // namespace
}  // namespace paxsim
