// Copies the live records of a closed segment to the end of the log, one group at a time.
#ifndef PAXOSSTORE_STORAGE_BITCASK_COPIER_H_
#define PAXOSSTORE_STORAGE_BITCASK_COPIER_H_

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/container/btree_map.h"
#include "storage/bitcask/directory.h"
#include "storage/bitcask/log.h"
#include "storage/bitcask/record_writer.h"

namespace paxosstore::storage::bitcask {

class Copier {
 public:
  Copier(Directory* directory, Segments* segments, GroupWriter* writer)
      : directory_(directory), segments_(segments), recorder_(directory, writer) {}

  void Begin(SegmentNumber segment);
  // Returns how many bytes it has read.
  uint64_t CopyGroup();
  bool done() const { return at_ >= end_; }
  // Something could not be read. The directory still points into the segment for what was needed of
  // it.
  bool met_damage() const { return met_damage_; }

 private:
  // What to copy of one object from one group, as one record.
  struct Needed {
    bool foot = false;
    std::vector<std::pair<Element*, std::string_view>> elements;  // and their values
    std::vector<Element*> forgotten;                              // deletions that hide nothing
    uint64_t bytes = 0;
  };
  void Gather(const Record& record);
  void GatherOps(const Object& object, const Record& record, Needed& needed);
  void Copy(Object& object, const Needed& needed);
  void CopyDrop(Object& object);
  // Whether another segment may contain data that is hidden by a deletion or drop from `origin`.
  bool MayHide(SegmentNumber origin) const;

  Directory* const directory_;
  Segments* const segments_;
  RecordWriter recorder_;
  SegmentNumber segment_;
  uint64_t at_ = 0;
  uint64_t end_ = 0;
  bool met_damage_ = false;
  std::string payload_;                               // payload of the group
  absl::btree_map<std::string_view, Needed> needed_;  // from this group, by object
};

}  // namespace paxosstore::storage::bitcask

#endif  // PAXOSSTORE_STORAGE_BITCASK_COPIER_H_
