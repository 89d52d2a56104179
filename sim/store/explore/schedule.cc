#include "sim/store/explore/schedule.h"

#include <utility>

#include "sim/store/explore/schedule_recorder.h"
#include "sim/store/explore/state_space.h"

namespace paxosstore::sim {
namespace {

std::optional<Move> MoveOf(StateSpace& space, const StateSpace::State& state,
                           const std::string& text) {
  std::optional<Move> found;
  space.ForEachMove(state,
                    [&](const Move& move, const StateSpace::State&, const std::optional<Failure>&) {
                      if (!found.has_value() && space.Text(move) == text) found = move;
                    });
  return found;
}

}  // namespace

std::optional<Failure> Play(const Schedule& schedule, std::string* impossible, Trace* recording) {
  StateSpace space(&schedule.world);
  StateSpace::State state = space.First();
  ScheduleRecorder recorder(schedule.world, recording);
  std::optional<Failure> failure;
  for (const std::string& text : schedule.moves) {
    const std::optional<Move> move = MoveOf(space, state, text);
    if (!move.has_value()) {
      if (impossible != nullptr) *impossible = text;
      return std::nullopt;
    }
    const StateSpace::State next = space.Make(state, *move, &failure);
    recorder.Record(space, state, *move, next);
    if (failure.has_value()) break;
    state = next;
  }
  recorder.Finish(failure);
  return failure;
}

Schedule Shorten(Schedule schedule) {
  for (size_t at = schedule.moves.size(); at-- > 0;) {
    Schedule shorter = schedule;
    shorter.moves.erase(shorter.moves.begin() + static_cast<ptrdiff_t>(at));
    const std::optional<Failure> failure = Play(shorter);
    if (!failure.has_value() || failure->oracle != schedule.failure.oracle) continue;
    shorter.failure = *failure;
    schedule = std::move(shorter);
  }
  return schedule;
}

}  // namespace paxosstore::sim
