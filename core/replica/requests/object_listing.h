// Lists the objects of a shard that may have keys, page by page, for commands on the whole key
// space.
//
// It asks every replica, and takes what a quorum of each group names. This covers every
// acknowledged write, because some replica of every quorum knows it. The pages are no snapshot:
// an object that appears meanwhile may be missing.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_OBJECT_LISTING_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_OBJECT_LISTING_H_

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/paxos/group.h"
#include "core/replica/message.h"
#include "core/replica/object_page.h"
#include "core/runtime/clock.h"
#include "core/runtime/executor.h"

namespace paxosstore {

class ObjectListing {
 public:
  using Groups = std::vector<Group>;  // Only their nodes and quorums matter.
  // What this node itself answers.
  struct Own {
    NodeId node;
    ListReply reply;
    bool has_all = false;  // of its groups: its numbers of keys count, and no others
  };
  struct Context {
    Clock* clock;
    Executor* executor;
    Groups groups;  // all that hold the objects
    std::function<void(NodeId to, const ListQuery& query)> ask;
    Duration resend_after;
    Duration timeout;
  };
  explicit ObjectListing(Context context) : context_(std::move(context)) {}
  ~ObjectListing();
  ObjectListing(const ObjectListing&) = delete;
  ObjectListing& operator=(const ObjectListing&) = delete;

  // Returns the query for about `limit` objects that may have keys.
  static ListQuery QueryFor(uint64_t round, const ListFrom& from, uint32_t limit);
  // The answer to `query`, whose round is a new one. `done` runs later, never inside the call.
  void Next(ListQuery query, std::optional<Own> own, ObjectPageFn done);
  void Receive(NodeId from, const ListReply& reply);
  // These hold the objects now, and have to answer again; all but `self`.
  void Regroup(Groups groups, NodeId self);
  void RefuseAll(const std::string& why);

 private:
  struct Listing {
    ListQuery query;
    ObjectPageFn done;
    Instant deadline;
    std::map<NodeId, ListReply> replies;
    NodeId has_all;
    TimerId timer;
    bool met_older_program = false;  // a replica has answered a query by place with a list by name
  };
  void Ask(Listing& listing);
  void OnTimer(uint64_t round);
  void EndIfComplete(uint64_t round);
  uint64_t CountKeys(const Listing& listing) const;
  void End(uint64_t round, ObjectPage page);

  Context context_;
  std::map<uint64_t, Listing> listings_;  // by round
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_OBJECT_LISTING_H_
