// A guest's process, at the simulator's end of the pipe.
#ifndef PAXOSSTORE_SIM_STORE_GUEST_GUEST_PROCESS_H_
#define PAXOSSTORE_SIM_STORE_GUEST_GUEST_PROCESS_H_

#include <sys/types.h>

#include <memory>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "sim/store/guest/guest.pb.h"
#include "sim/store/guest/pipe.h"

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

  // These return false if the guest has exited.
  [[nodiscard]] bool Write(const guest::Turn& turn) { return pipe_.Write(turn); }
  [[nodiscard]] bool Read(guest::Acts* acts) { return pipe_.Read(acts); }

  // Marks that the run has ended in the middle of a turn. The guest gets no more requests, and is
  // not reused in another run.
  void Abandon() { abandoned_ = true; }
  bool abandoned() const { return abandoned_; }

  // Returns true if the guest can run several replicas at once.
  bool plays_many() const { return plays_many_; }
  // Returns true if the guest can run in a cluster with zones, or one whose members change.
  bool moves() const { return moves_; }
  // Returns the newest data format that the guest reads.
  uint32_t reads_upto() const { return reads_upto_; }
  // Returns false for an older guest, which writes format reads_upto() regardless of the format of
  // its data directory.
  bool negotiates() const { return negotiates_; }
  // Returns the newest version of core/wire that both the guest and this build support.
  uint16_t wire_version() const { return wire_version_; }
  const std::string& program() const { return program_; }
  // Returns the guest's own description of its build.
  const std::string& build() const { return build_; }
  // Returns true if the guest answers this question of an oracle.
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
  std::vector<int> cannot_tell_;  // values of guest::Look::At
  bool plays_many_ = false, moves_ = false, negotiates_ = false;
  uint32_t reads_upto_ = 0;
  uint16_t wire_version_ = 0;
  bool abandoned_ = false;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_GUEST_GUEST_PROCESS_H_
