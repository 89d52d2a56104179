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
  bool knows_unanimous_ballots() const { return unanimous_; }
  bool knows_bundles() const { return bundles_; }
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
  bool plays_many_ = false, moves_ = false, holds_parts_ = false, unanimous_ = false,
       bundles_ = false;
  bool abandoned_ = false;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_GUEST_GUEST_PROCESS_H_
