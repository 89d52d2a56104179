// Finds the bytes of a log on the platter that cannot be damaged without detection: those of commit
// groups that a later group reports as durable. It uses only the bytes and its own decoder. It
// judges how recovery handles damage, so it must not use recovery code.
#ifndef PAXOSSTORE_SIM_STORE_WORLD_ATTESTED_H_
#define PAXOSSTORE_SIM_STORE_WORLD_ATTESTED_H_

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/disk/sim_disk.h"
#include "storage/log/format.h"

namespace paxosstore::sim {

class Attested {
 public:
  Attested(const DiskModel& disk, storage::LogMark mark);

  // Returns the attested commit groups in the segments that are in use, with header and payload.
  const std::vector<DiskPlace>& groups() const { return groups_; }
  // Returns the longest contiguous file ranges that consist only of attested groups.
  std::vector<DiskPlace> Runs() const;
  // Returns true if a write of `bytes` at `offset` of a slot contains only attested data, whether
  // or not the write has reached the platter.
  bool Covers(uint64_t offset, std::string_view bytes) const;

  // The last record of the log, and the newest incarnation seen in it.
  storage::Sequence last() const { return last_; }
  Incarnation incarnation() const { return incarnation_; }
  const std::string& last_file() const { return last_file_; }  // The file with the last record.
  // Returns true if the log may end in `file`: it holds the last readable record, or later commit
  // groups that are damaged.
  bool MayEndIn(const std::string& file) const;

 private:
  struct Found {
    DiskPlace place;
    storage::Sequence last;
    storage::SegmentNumber segment;
  };

  void ReadSlot(const std::string& name, std::string_view bytes, std::vector<Found>* found);
  void Hear(const storage::GroupHeader& header);
  // Uses the information in valid headers after `at`, wherever they are.
  void HearRest(const std::string& name, std::string_view bytes, uint64_t at);

  const storage::LogMark mark_;
  storage::Sequence durable_;
  storage::SegmentNumber oldest_;
  storage::Sequence last_;
  Incarnation incarnation_;
  std::string last_file_;
  std::vector<DiskPlace> groups_;
  // Maps each log file to the highest record number in the commit group headers that were found
  // after the readable part of the file.
  std::map<std::string, storage::Sequence> behind_damage_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_WORLD_ATTESTED_H_
