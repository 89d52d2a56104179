#include "sim/store/shards/guest/simulator_link.h"

#include <cstdlib>
#include <utility>

#include "core/base/check.h"
#include "sim/store/shards/guest/terms.h"

namespace paxosstore::sim {

void SimulatorLink::Take(const guest::Turn& turn) {
  now_ = Instant{turn.now_ns()};
  wall_ = WallTime{turn.wall_ms()};
  free_bytes_ = turn.free_bytes();
  wire_version_ = CommonWireVersion(turn.speaks_upto());
  data_format_ = turn.data_format();
  reads_async_ = turn.reads_async();
  read_data_ = turn.run().data();
  guest::Done done;
  on_turn_(turn, &done);
  *acts_.add_acts()->mutable_done() = std::move(done);
  Flush();
}

guest::Act* SimulatorLink::Add() {
  if (!mute_) return acts_.add_acts();
  nowhere_.Clear();
  return &nowhere_;
}

void SimulatorLink::Flush() {
  if (!pipe_->Write(acts_)) std::_Exit(0);  // the simulator is gone
  acts_.Clear();
}

guest::Answer SimulatorLink::Ask(guest::Question question) {
  if (mute_) return {};
  *acts_.add_acts()->mutable_question() = std::move(question);
  Flush();
  guest::Turn turn;
  while (pipe_->Read(&turn)) {
    if (turn.has_answer()) {
      data_format_ = turn.data_format();
      return std::move(*turn.mutable_answer());
    }
    others_(turn);
  }
  std::_Exit(0);
}

guest::Answer SimulatorLink::Ask(guest::Question::About about, uint64_t number) {
  guest::Question question;
  question.set_about(about);
  question.set_number(number);
  return Ask(std::move(question));
}

uint64_t SimulatorLink::Keep(Work work) {
  works_.emplace(++last_work_, std::move(work));
  return last_work_;
}

void SimulatorLink::Run(uint64_t number, absl::Status status) {
  const auto at = works_.find(number);
  CHECK_MSG(at != works_.end(), "the simulator runs a callback that the guest does not hold");
  Work work = std::move(at->second);
  works_.erase(at);
  std::move(work)(std::move(status));
}

}  // namespace paxosstore::sim
