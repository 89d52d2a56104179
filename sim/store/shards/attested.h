// Finds the durable bytes of a log that cannot be damaged without detection. A commit group (the
// records of one log write) is *attested* if a later header says that it is durable. This class
// uses only the bytes and its own decoder. It judges how recovery handles damage, so it must not
// use recovery code.
#ifndef PAXOSSTORE_SIM_STORE_SHARDS_ATTESTED_H_
#define PAXOSSTORE_SIM_STORE_SHARDS_ATTESTED_H_

#include <paxsim/sim_disk.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/store/library.h"
#include "storage/log/format.h"

namespace paxosstore::sim {

class Attested {
 public:
  // Scans the durable log files in `folder` of `disk`, which is "" or ends with a slash. `mark`
  // identifies the headers of this log.
  Attested(const DiskModel& disk, storage::LogMark mark, std::string_view folder = "");
  // This form takes the mark from the first log file that has a header.
  Attested(const DiskModel& disk, std::string_view folder);

  storage::LogMark mark() const { return mark_; }

  // Returns the file range, with header and payload, of each attested commit group (a log write
  // that a later header confirms as durable) in the live segments.
  const std::vector<DiskPlace>& groups() const { return groups_; }
  // Returns the file ranges of groups(), with adjacent ranges merged.
  std::vector<DiskPlace> Runs() const;
  // Returns true if a write of `bytes` at `offset` of a log file contains only records that a
  // header on the disk confirms as durable, whether or not the write itself has reached the disk.
  bool Covers(uint64_t offset, std::string_view bytes) const;

  // Returns the sequence number of the last readable record of the log, or 0 if there is none.
  storage::Sequence last() const { return last_; }
  // Returns the sequence number of the last record that recovery might salvage. Unlike last(), this
  // includes the records that follow damaged bytes.
  storage::Sequence LastSalvageable() const;
  // Returns the highest incarnation (start count of the node) in any commit group header.
  Incarnation incarnation() const { return incarnation_; }
  // Returns the name of the file with the last readable record, or "" if there is none.
  const std::string& last_file() const { return last_file_; }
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
  // Scans the file from offset `at` to its end for valid commit group headers, and records what
  // they say about durability.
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

// Returns the durable data of the files in `folder` that are not part of its log.
std::vector<DiskPlace> FilesBesideLog(const DiskModel& disk, std::string_view folder = "");

// Deletes file number `which` (modulo their number) of the shard in `folder`, or reverts it to the
// disk's snapshot if `old` is true. A loss that the store could not detect is replaced by one that
// it can, or is omitted. `repair` is StoreOptions::repair. Returns the name of the lost file, if
// any.
std::optional<std::string> LoseFileDetectably(DiskModel& disk, storage::LogMark mark,
                                              const std::string& folder, uint32_t which, bool old,
                                              bool repair);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHARDS_ATTESTED_H_
