#include "core/base/decision.h"

#include <gtest/gtest.h>

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/ids.h"

namespace paxosstore {
namespace {

class DecisionTest : public testing::Test, public DecisionSink {
 protected:
  using Lines = std::vector<std::string>;

  void OnDecision(const DecisionSite& site, std::string_view object, std::string text) override {
    site_ = site;
    lines_.push_back(std::string(object) + ": " + text);
  }

  DecisionSite site_{};
  Lines lines_;
  const ScopedDecisionSink recording_{this};
};

TEST_F(DecisionTest, HasItsObjectValuesAndSourceLine) {
  DECISION("k", "asks node {} for {} bytes (again: {})", NodeId(2), 17, true);
  EXPECT_EQ(site_.line, __LINE__ - 1);
  EXPECT_STREQ(site_.file, __FILE__);
  EXPECT_EQ(lines_, Lines{"k: asks node 2 for 17 bytes (again: yes)"});
}

TEST_F(DecisionTest, PrintsRangesAndAbsentValues) {
  const std::vector<NodeId> nodes = {NodeId(1), NodeId(3)};
  DECISION("k", "{} {} {}", nodes, std::optional(EntryId(4)), std::shared_ptr<int>());
  EXPECT_EQ(lines_, Lines{"k: [1, 3] 4 none"});
}

TEST_F(DecisionTest, IsOneShortLineWhateverTheValues) {
  DECISION("k", "{} {}!", "{}\n\xff", std::string(1000, 'x'));
  EXPECT_EQ(lines_, Lines{"k: {}\\x0a\\xff " + std::string(160, 'x') + "...!"});
}

TEST_F(DecisionTest, EvaluatesNothingUnlessItIsRecorded) {
  int evaluated = 0;
  DECISION_IF(evaluated > 0, "k", "{}", ++evaluated);
  const ScopedDecisionSink muted(nullptr);
  DECISION_IF(++evaluated > 0, "k", "{}", ++evaluated);
  EXPECT_EQ(evaluated, 0);
  EXPECT_EQ(lines_, Lines{});
}

TEST_F(DecisionTest, TheInnermostScopeNamesTheCurrentObject) {
  const auto decide = [] { DECISION(CurrentObject(), "waits"); };
  {
    const DecisionScope outer("a");
    {
      const DecisionScope inner("b");
      decide();
    }
    decide();
  }
  decide();
  EXPECT_EQ(lines_, (Lines{"b: waits", "a: waits", ": waits"}));
}

}  // namespace
}  // namespace paxosstore
