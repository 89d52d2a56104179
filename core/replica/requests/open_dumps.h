// Serves model::DumpPage, with which a backup reads a large object at one version while it changes.
//
// The request for the first page takes a snapshot of the object. The dump runs on it in slices, and
// pauses after each page until the next one is requested. So it holds one page in memory.
//
// A request identifies its page by the checksum of the earlier ones. A replica that cannot continue
// from there refuses it, so that the sender tries the other replicas. If none has the snapshot any
// more, the backup begins the object again.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_OPEN_DUMPS_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_OPEN_DUMPS_H_

#include <memory>
#include <string>
#include <vector>

#include "core/replica/elements/copier.h"
#include "core/replica/objects/objects.h"
#include "core/replica/requests/request_queue.h"

namespace paxosstore {

class OpenDumps {
 public:
  OpenDumps(ShardCore* core, Objects* objects, Copier* copier, RequestQueue* queue)
      : core_(core), objects_(objects), copier_(copier), queue_(queue) {}

  // Answers the request `op` for a page, now or later. The requirements of LongReads::Start apply.
  void Serve(const Object& object, OpPtr op);
  void RefuseAll(const std::string& reason);
  // Returns whether no request waits for a page.
  bool idle() const;

  // Checks that requests wait exactly for the unfinished pages, and that a slice is then scheduled.
  void CheckInvariants() const;

 private:
  struct Snapshot;
  struct Dump;
  using DumpPtr = std::shared_ptr<Dump>;

  DumpPtr Open(const Object& object, const std::string& backup);
  void BeginPage(const DumpPtr& dump, uint64_t checksum);
  bool RunSlice(const DumpPtr& dump);
  void OnUnreadable(const DumpPtr& dump);
  void AnswerAll(const DumpPtr& dump);
  void Close(DumpPtr dump, const std::string& reason);

  ShardCore* core_;
  Objects* objects_;
  Copier* copier_;
  RequestQueue* queue_;
  // Each backup has at most one dump. The one that was used last is at the end.
  std::vector<DumpPtr> dumps_;
  SliceQueue slices_ = core_->NewSliceQueue();
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_OPEN_DUMPS_H_
