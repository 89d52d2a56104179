// Reads and writes the keys for one phase of a key move. declaration_agreement.h decides when that
// is safe. The mover has no durable state: a phase that fails is done again from its beginning.
#ifndef PAXOSSTORE_NET_NODE_KEY_MOVER_H_
#define PAXOSSTORE_NET_NODE_KEY_MOVER_H_

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "core/cluster/declaration_record.h"
#include "core/runtime/runtime.h"
#include "net/server/backend.h"

namespace paxosstore {

// A KeyMover must be owned by a shared_ptr. It stops when it is destroyed.
class KeyMover : public std::enable_shared_from_this<KeyMover> {
 public:
  struct Context {
    Executor* executor;
    const Clock* clock;
    net::Backend* backend;
    ClientId client;  // the id for the mover's writes, which no other client may use
  };

  // REQUIRES: `record` has a move. The pointers in `context` must outlive the mover.
  KeyMover(Context context, const DeclarationRecord& record);
  void Start() { Continue(); }

  // Returns nullopt until the work has ended.
  const std::optional<absl::Status>& result() const { return result_; }
  uint64_t visited_objects() const { return visited_objects_; }

 private:
  using Commands = std::vector<model::Command>;
  using ResultHandler = std::function<void(Result)>;
  // A *target* is the object of a new prefix. Its *sources* are the objects whose names have that
  // prefix, which hold its keys until the move is committed.
  enum class Task : uint8_t { kCopy, kClearSources, kClearTargets };

  // Starts the next step. Queued writes come before reads of sources, and those before the next
  // listing, so that the mover holds the data of at most one page of sources.
  void Continue();
  void BeginTarget();
  void ListSources(Instant since);
  // Dumps or clears some of the listed sources, all at once.
  void VisitSources();
  void ReadLargeSource();
  // Queues the commands in a reply of model::DumpObject.
  void QueueWrites(const model::Reply& dump);
  void WriteNext();
  // Replaces the first queued write by two smaller ones. Returns false if that is impossible.
  bool SplitWrite();

  Request RequestFor(const std::string& object, Commands commands) const;
  // Repeats `request` until it succeeds, and then calls `done`. The work fails if that takes too
  // long.
  void Send(Request request, ResultHandler done);
  void Attempt(Request request, ResultHandler done, Instant since, bool may_be_done);
  void RetryOrFail(Instant since, const std::string& why, std::function<void()> retry);
  void Fail(const std::string& why);
  // Returns a callback that calls `work` unless the mover has ended or is destroyed.
  template <typename Function>
  auto WhileRunning(Function work);

  const Context context_;
  const uint64_t move_id_;
  const Task task_;
  std::vector<std::string> later_targets_;
  std::string target_, prefix_;
  uint32_t shards_left_ = 0;  // The listing of sources is at the shard with this number minus one.
  std::string listed_upto_;
  std::vector<std::string> sources_;
  // The sources that are read page by page, and the checksum of the last one's pages so far.
  std::vector<std::string> large_sources_;
  uint64_t checksum_ = 0;
  std::deque<Commands> writes_;  // Each item is one request to the target.
  size_t last_write_bytes_ = 0;
  uint64_t sequence_ = 0;
  uint64_t visited_objects_ = 0;
  std::optional<absl::Status> result_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_NET_NODE_KEY_MOVER_H_
