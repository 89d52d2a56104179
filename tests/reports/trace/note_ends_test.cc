#include "sim/lib/reports/trace/note_ends.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/store/library.h"

namespace paxosstore::reports {
namespace {

TEST(NoteEnds, AStateEndsAtTheNextOneOfItsNodeOrWhenTheNodeGoesDown) {
  using State = sim::TracedNode::State;
  const NodeId one(1), two(2);
  const auto at = [](uint64_t event) { return sim::Moment{{}, event}; };
  sim::Trace trace;
  trace.notes = {{at(1), one, true, "replaced"},
                 {at(2), two, true, "paused, and never ends"},
                 {at(3), one, false, "a remark"},
                 {at(4), one, true, "crashes later"},
                 {at(8), one, true, "crashes in the same event"}};
  trace.node_states = {{at(5), two, State::kPaused, ""},
                       {at(6), one, State::kDown, ""},
                       {at(7), one, State::kServing, ""},
                       {at(8), one, State::kDown, ""}};
  std::vector<uint64_t> events;
  for (const auto& end : NoteEnds(trace)) events.push_back(end.has_value() ? end->event : 0);
  EXPECT_THAT(events, testing::ElementsAre(4, 0, 3, 6, 8));
}

}  // namespace
}  // namespace paxosstore::reports
