// Decodes the commit groups in the bytes of a segment file that became durable. The simulator's
// durability oracle uses this to see what is on the platter, independently of the log's own records
// of completed writes.
#ifndef PAXOSSTORE_STORAGE_LOG_GROUP_READER_H_
#define PAXOSSTORE_STORAGE_LOG_GROUP_READER_H_

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "absl/functional/function_ref.h"
#include "core/paxoslog/entry_store.h"
#include "storage/log/format.h"

namespace paxosstore::storage {

class GroupReader {
 public:
  struct Origin {
    Sequence sequence;
    Incarnation incarnation;
    bool copy = false;  // the cleaner's copy of something that was durable before
  };
  using Visit = absl::FunctionRef<void(const EntryRecord&, const Origin&)>;

  // `salt` is that of StoreOptions at the first opening of the disk.
  explicit GroupReader(uint64_t salt = 0) : mark_(MarkFromSalt(salt)) {}

  // The `bytes` at `offset` of `file` have become durable. Report the ranges of one disk in the
  // order of their syncs. Calls `visit` for the records of each sound commit group in the range, in
  // order. A group that is only partly in the range is ignored, so give ranges that contain whole
  // groups; a sync of the log always does. A snapshot gives several records with one origin.
  //
  // Ignores groups that it has visited before, and stale groups in the range: their (incarnation,
  // sequence) is not larger than the last one. A group that leaves a gap after the last one waits
  // until the gap is closed: the sync before it failed, its own did not, and no recovery would find
  // it. When a later incarnation begins before such a group, the group is forgotten.
  void OnDurable(std::string_view file, uint64_t offset, std::string_view bytes, Visit visit);

  // OnDurable calls `on_empty` for a record that has no entry or vote to visit, because it only
  // says that the object is recovering.
  void set_on_empty(std::function<void(std::string_view object)> on_empty) {
    on_empty_ = std::move(on_empty);
  }

  // Continues as if this group had been visited last, because the disk has gone back to that state.
  void Resume(Incarnation incarnation, Sequence last) {
    waiting_.clear();
    incarnation_ = incarnation;
    last_ = last;
  }
  // Of the last group visited.
  Sequence last() const { return last_; }
  Incarnation incarnation() const { return incarnation_; }

 private:
  struct Group {
    GroupHeader header;
    std::string payload;
  };

  bool Advances(const GroupHeader& header) const;
  void OnGroup(const GroupHeader& header, std::string_view payload, Visit visit);
  void Tell(const GroupHeader& header, std::string_view payload, Visit visit);

  const LogMark mark_;
  std::function<void(std::string_view object)> on_empty_;
  std::map<Sequence, Group> waiting_;  // by first record; all of incarnation_
  Incarnation incarnation_;
  Sequence last_;
};

}  // namespace paxosstore::storage

#endif  // PAXOSSTORE_STORAGE_LOG_GROUP_READER_H_
