// A guest's process, at the simulator's end of the pipe.
#ifndef PAXOSSTORE_SIM_GUEST_GUEST_PROCESS_H_
#define PAXOSSTORE_SIM_GUEST_GUEST_PROCESS_H_

#include <sys/types.h>

#include <memory>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "sim/guest/guest.pb.h"
#include "sim/guest/pipe.h"

namespace paxosstore::sim {

class GuestProcess {
 public:
  // Starts the program, a path or a name to look for in PATH, and learns what it is. The error says
  // why that is no guest, or none for this simulator.
  [[nodiscard]] static absl::StatusOr<std::unique_ptr<GuestProcess>> Start(
      const std::string& program);
  // Kills it.
  ~GuestProcess();
  GuestProcess(const GuestProcess&) = delete;
  GuestProcess& operator=(const GuestProcess&) = delete;

  // False if the guest is gone.
  [[nodiscard]] bool Write(const guest::Turn& turn) { return pipe_.Write(turn); }
  [[nodiscard]] bool Read(guest::Acts* acts) { return pipe_.Read(acts); }

  // The run has ended in the middle of a turn. The guest is asked nothing more, and plays in no
  // other run.
  void Abandon() { abandoned_ = true; }
  bool abandoned() const { return abandoned_; }

  // Several replicas at once.
  bool plays_many() const { return plays_many_; }
  // In a cluster with zones, or one whose members change.
  bool moves() const { return moves_; }
  bool holds_parts() const { return holds_parts_; }
  // The newest data format that it reads.
  uint32_t reads_upto() const { return reads_upto_; }
  // False for an older guest, which writes format reads_upto() whatever its folder has.
  bool negotiates() const { return negotiates_; }
  // The newest version of core/wire that both it and this build know.
  uint16_t wire_version() const { return wire_version_; }
  const std::string& program() const { return program_; }
  // What the guest says that it is.
  const std::string& build() const { return build_; }
  // Whether it answers this question of an oracle.
  bool Tells(guest::Look::At question) const;
  // The oracles that cannot judge it because of that, by name.
  std::vector<std::string> UnableOracles() const;

 private:
  GuestProcess(std::string program, pid_t pid, int in, int out);

  const std::string program_;
  const pid_t pid_;
  const int in_;
  const int out_;
  Pipe pipe_;
  std::string build_;
  std::vector<int> cannot_tell_;  // guest::Look::At
  bool plays_many_ = false, moves_ = false, holds_parts_ = false, negotiates_ = false;
  uint32_t reads_upto_ = 0;
  uint16_t wire_version_ = 0;
  bool abandoned_ = false;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_GUEST_GUEST_PROCESS_H_
