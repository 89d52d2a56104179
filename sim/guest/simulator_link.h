// What one player of the guest says to the simulator: its acts of a turn leave in one frame, at the
// end of the turn or with the first question.
#ifndef PAXOSSTORE_SIM_GUEST_SIMULATOR_LINK_H_
#define PAXOSSTORE_SIM_GUEST_SIMULATOR_LINK_H_

#include <cstdint>
#include <string_view>

#include "absl/container/flat_hash_map.h"
#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "core/runtime/time.h"
#include "sim/guest/guest.pb.h"
#include "sim/guest/pipe.h"

namespace paxosstore::sim {

class SimulatorLink {
 public:
  using Work = absl::AnyInvocable<void(absl::Status) &&>;
  // Does what the turn says, and fills in what the guest has to answer.
  using TurnFn = absl::AnyInvocable<void(const guest::Turn&, guest::Done*)>;

  // While a question waits for its answer, `others` takes the turns that come first, whoever's they
  // are.
  SimulatorLink(Pipe* pipe, TurnFn on_turn, absl::AnyInvocable<void(const guest::Turn&)> others)
      : pipe_(pipe), on_turn_(std::move(on_turn)), others_(std::move(others)) {}

  void Take(const guest::Turn& turn);

  // An act of the running turn, to be filled in. While the link is mute, it leads nowhere.
  guest::Act* Add();
  // Sends all acts and this question, and waits. The simulator may take turns meanwhile.
  guest::Answer Ask(guest::Question question);
  guest::Answer Ask(guest::Question::About about, uint64_t number = 0);
  // Sends the acts so far. For a guest that ends here.
  void Flush();

  // A number by which the simulator can have `work` run. It runs at most once.
  uint64_t Keep(Work work);
  bool Drop(uint64_t number) { return works_.erase(number) > 0; }
  bool Keeps(uint64_t number) const { return works_.contains(number); }
  void Run(uint64_t number, absl::Status status);

  // The process that the guest plays has ended: what its parts still do has no effect.
  void SetMute(bool mute) { mute_ = mute; }
  void ForgetWork() { works_.clear(); }

  Instant now() const { return now_; }
  WallTime wall() const { return wall_; }
  uint64_t free_bytes() const { return free_bytes_; }
  // The version of core/wire in which messages are sent to the simulator.
  uint16_t wire_version() const { return wire_version_; }
  // Turn.data_format, of the last turn or answer.
  uint32_t data_format() const { return data_format_; }

 private:
  Pipe* const pipe_;
  TurnFn on_turn_;
  absl::AnyInvocable<void(const guest::Turn&)> others_;
  guest::Acts acts_;
  guest::Act nowhere_;
  bool mute_ = true;
  absl::flat_hash_map<uint64_t, Work> works_;
  uint64_t last_work_ = 0;
  Instant now_;
  WallTime wall_;
  uint64_t free_bytes_ = 0;
  uint16_t wire_version_ = 0;
  uint32_t data_format_ = 0;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_GUEST_SIMULATOR_LINK_H_
