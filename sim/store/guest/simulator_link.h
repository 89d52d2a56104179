// The connection from one replica in a guest to the simulator. The acts of a turn are sent in one
// frame, at the end of the turn or with the first question.
#ifndef PAXOSSTORE_SIM_STORE_GUEST_SIMULATOR_LINK_H_
#define PAXOSSTORE_SIM_STORE_GUEST_SIMULATOR_LINK_H_

#include <cstdint>

#include "absl/container/flat_hash_map.h"
#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "core/runtime/time.h"
#include "sim/store/guest/guest.pb.h"
#include "sim/store/guest/pipe.h"

namespace paxosstore::sim {

class SimulatorLink {
 public:
  using Work = absl::AnyInvocable<void(absl::Status) &&>;
  // Executes the turn, and fills in the guest's response.
  using TurnFn = absl::AnyInvocable<void(const guest::Turn&, guest::Done*)>;

  // While a question waits for its answer, `others` handles all turns that arrive first, whichever
  // replica they are for.
  SimulatorLink(Pipe* pipe, TurnFn on_turn, absl::AnyInvocable<void(const guest::Turn&)> others)
      : pipe_(pipe), on_turn_(std::move(on_turn)), others_(std::move(others)) {}

  void Take(const guest::Turn& turn);

  // Adds an act to the current turn and returns it to be filled in. While the link is mute, the act
  // is discarded.
  guest::Act* Add();
  // Sends all acts and this question, and waits for the answer. The simulator may send other turns
  // meanwhile.
  guest::Answer Ask(guest::Question question);
  guest::Answer Ask(guest::Question::About about, uint64_t number = 0);
  // Sends the buffered acts. A guest calls this before it exits.
  void Flush();

  // Registers `work` and returns a number by which the simulator can run it. It runs at most once.
  uint64_t Keep(Work work);
  bool Drop(uint64_t number) { return works_.erase(number) > 0; }
  bool Keeps(uint64_t number) const { return works_.contains(number); }
  void Run(uint64_t number, absl::Status status);

  // The link is muted when the simulated process has ended, so that whatever its components still
  // do has no effect.
  void SetMute(bool mute) { mute_ = mute; }
  void ForgetWork() { works_.clear(); }

  Instant now() const { return now_; }
  WallTime wall() const { return wall_; }
  uint64_t free_bytes() const { return free_bytes_; }
  // The version of core/wire in which messages are sent to the simulator.
  uint16_t wire_version() const { return wire_version_; }
  // Returns Turn.data_format of the last turn or answer.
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

#endif  // PAXOSSTORE_SIM_STORE_GUEST_SIMULATOR_LINK_H_
