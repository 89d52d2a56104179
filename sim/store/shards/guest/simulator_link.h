// The connection from one replica in a guest process to the simulator. The simulator sends requests
// (turns). The replica's actions (acts) are buffered, and sent in one frame at the end of the turn
// or with the next query (question).
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_GUEST_SIMULATOR_LINK_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_GUEST_SIMULATOR_LINK_H_

#include <cstdint>
#include <string>

#include "absl/container/flat_hash_map.h"
#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "core/runtime/runtime.h"
#include "sim/store/shards/guest/guest.pb.h"
#include "sim/store/shards/guest/pipe.h"

namespace paxosstore::sim {

class SimulatorLink {
 public:
  using Work = absl::AnyInvocable<void(absl::Status) &&>;
  // A callback that executes one request of the simulator (a turn) and fills in the guest's
  // response.
  using TurnFn = absl::AnyInvocable<void(const guest::Turn&, guest::Done*)>;

  // Creates a link over `pipe`. `on_turn` executes the simulator's requests (turns) for this
  // replica. `others` dispatches the requests, for any replica, that arrive while Ask waits for its
  // answer.
  SimulatorLink(Pipe* pipe, TurnFn on_turn, absl::AnyInvocable<void(const guest::Turn&)> others)
      : pipe_(pipe), on_turn_(std::move(on_turn)), others_(std::move(others)) {}

  // Executes the request `turn`, and sends the buffered actions and the response to the simulator.
  void Take(const guest::Turn& turn);

  // Buffers a new action for the simulator, such as a send or a write, and returns it for the
  // caller to fill in. While the link is muted (SetMute), the action is discarded.
  guest::Act* Add();
  // Sends the buffered actions and `question` to the simulator, and blocks until the answer
  // arrives. Other requests of the simulator may be executed meanwhile.
  guest::Answer Ask(guest::Question question);
  guest::Answer Ask(guest::Question::About about, uint64_t number = 0);
  // Sends the buffered actions to the simulator. Exits the process if the simulator is gone.
  void Flush();

  // Registers the callback `work` and returns the number by which the simulator can run it, at most
  // once.
  uint64_t Keep(Work work);
  // Unregisters the callback `number`. Returns false if it is not registered.
  bool Drop(uint64_t number) { return works_.erase(number) > 0; }
  bool Keeps(uint64_t number) const { return works_.contains(number); }
  void Run(uint64_t number, absl::Status status);

  // Sets whether actions and queries are discarded. The link is muted after the simulated process
  // has ended, so that the destruction of its components has no effect.
  void SetMute(bool mute) { mute_ = mute; }
  void ForgetWork() { works_.clear(); }

  Instant now() const { return now_; }
  WallTime wall() const { return wall_; }
  uint64_t free_bytes() const { return free_bytes_; }
  // Returns the version of the wire protocol (core/wire) in which the replica's messages are
  // encoded.
  uint16_t wire_version() const { return wire_version_; }
  // Returns the data format that the replica has to write, as last reported by the simulator, or 0
  // if the simulator reports none.
  uint32_t data_format() const { return data_format_; }
  // Returns whether the simulator supports reads that do not block.
  bool reads_async() const { return reads_async_; }
  // Returns the bytes of the read that the current turn completes.
  const std::string& read_data() const { return read_data_; }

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
  bool reads_async_ = false;
  std::string read_data_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_GUEST_SIMULATOR_LINK_H_
