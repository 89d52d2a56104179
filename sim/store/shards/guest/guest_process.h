// The simulator's handle for a guest: a child process that runs simulated nodes with another build.
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_GUEST_GUEST_PROCESS_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_GUEST_GUEST_PROCESS_H_

#include <sys/types.h>

#include <memory>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "sim/store/shards/guest/guest.pb.h"
#include "sim/store/shards/guest/pipe.h"

namespace paxosstore::sim {

class GuestProcess {
 public:
  // Starts `program`, a path or a name to search for in PATH, and performs the handshake. An error
  // explains why the binary is not a guest, or is incompatible with this simulator.
  [[nodiscard]] static absl::StatusOr<std::unique_ptr<GuestProcess>> Start(
      const std::string& program);
  // Kills the process.
  ~GuestProcess();
  GuestProcess(const GuestProcess&) = delete;
  GuestProcess& operator=(const GuestProcess&) = delete;

  // Sends a request (a turn) to the guest. Returns false if the guest has exited.
  [[nodiscard]] bool Write(const guest::Turn& turn) { return pipe_.Write(turn); }
  // Waits for the guest's next batch of actions. Returns false if the guest has exited.
  [[nodiscard]] bool Read(guest::Acts* acts) { return pipe_.Read(acts); }

  // Marks the guest as unusable, because the run ended while the guest was executing a request. The
  // guest gets no more requests, and is not reused in another run.
  void Abandon() { abandoned_ = true; }
  bool abandoned() const { return abandoned_; }

  // Returns true if the guest can run several replicas at once.
  bool plays_many() const { return plays_many_; }
  // Returns true if the guest can run in a cluster with zones, or one whose members change.
  bool moves() const { return moves_; }
  // Returns the newest data format that the guest reads.
  uint32_t reads_upto() const { return reads_upto_; }
  // Returns true if the guest writes the data format that its data directory is set to. An older
  // guest always writes the format reads_upto().
  bool negotiates() const { return negotiates_; }
  // Returns the newest version of core/wire that both the guest and this build support.
  uint16_t wire_version() const { return wire_version_; }
  const std::string& program() const { return program_; }
  // Returns the guest's own description of its build.
  const std::string& build() const { return build_; }
  // Returns true if the guest supports `question`, a query about a replica's state that oracles
  // use.
  bool Tells(guest::Look::At question) const;
  // Returns the names of the oracles that cannot check the guest, because it does not answer their
  // questions.
  std::vector<std::string> UnableOracles() const;

 private:
  GuestProcess(std::string program, pid_t pid, int in, int out);

  const std::string program_;
  const pid_t pid_;
  const int in_;
  const int out_;
  Pipe pipe_;
  std::string build_;
  std::vector<int> cannot_tell_;  // the queries (guest::Look::At) that the guest does not support
  bool plays_many_ = false, moves_ = false, negotiates_ = false;
  uint32_t reads_upto_ = 0;
  uint16_t wire_version_ = 0;
  bool abandoned_ = false;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_GUEST_GUEST_PROCESS_H_
