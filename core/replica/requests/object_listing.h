// Lists the objects of a shard that may have keys, page by page, for commands on the whole key
// space.
//
// The listing asks every replica, and merges the replies of a quorum of each group (set of nodes
// that replicate the same slots). This covers every acknowledged write, because some replica of
// every quorum knows it. The pages are not a snapshot: an object that is created meanwhile may be
// missing.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_OBJECT_LISTING_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_OBJECT_LISTING_H_

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/messages/message.h"
#include "core/messages/object_page.h"
#include "core/paxos/group.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

class ObjectListing {
 public:
  // The replica groups among which a shard's objects are divided. A listing uses only the nodes and
  // the quorum rule of each group.
  using Groups = std::vector<Group>;
  // The local replica's contribution to a listing, which is obtained without a message.
  struct Own {
    NodeId node;
    ListReply reply;
    // True if the local replica has every object of the replica groups that it belongs to. The key
    // count of such a group is then taken from it, not from the replica that reports the most keys.
    bool has_all = false;
    // The page gets these ObjectPage::types if all other replies match the query's fingerprint.
    std::vector<std::string_view> types = {};
  };
  struct Context {
    Clock* clock;
    Executor* executor;
    // The sets of replicas among which the shard's slots are divided. Each must answer with a
    // quorum.
    Groups groups;
    std::function<void(NodeId to, const ListQuery& query)> ask;
    Duration resend_after;
    Duration timeout;
  };
  explicit ObjectListing(Context context) : context_(std::move(context)) {}
  ~ObjectListing();
  ObjectListing(const ObjectListing&) = delete;
  ObjectListing& operator=(const ObjectListing&) = delete;

  // Returns a query for about `limit` objects that may have keys, starting at the cursor `from`.
  // `round` is the id by which replies are matched to the query.
  static ListQuery QueryFor(uint64_t round, const ListFrom& from, uint32_t limit);
  // Asks the replicas for the page of object names that `query` describes, and passes the merged
  // page to `done`, never inside this call. `own` is the local replica's reply, if there is one.
  // REQUIRES: the query's id (`round`) has not been used before.
  void Next(ListQuery query, std::optional<Own> own, ObjectPageFn done);
  void Receive(NodeId from, const ListReply& reply);
  // Sets the replica groups after a membership change. Listings in progress discard all replies
  // except that of `self`, the local node, and ask those replicas again.
  void Regroup(Groups groups, NodeId self);
  void RefuseAll(const std::string& why);

  // Checks that each listing in progress still has its callback, and a timer that will resend its
  // query or end it.
  void CheckInvariants() const;

 private:
  struct Listing {
    ListQuery query;
    ObjectPageFn done;
    Instant deadline;
    std::map<NodeId, ListReply> replies;
    NodeId has_all;
    std::vector<std::string_view> types;
    TimerId timer;
  };
  void Ask(Listing& listing);
  void OnTimer(uint64_t round);
  void EndIfComplete(uint64_t round);
  uint64_t CountKeys(const Listing& listing) const;
  void End(uint64_t round, ObjectPage page);

  Context context_;
  // The listings in progress, keyed by the id of their query (ListQuery::round).
  std::map<uint64_t, Listing> listings_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_OBJECT_LISTING_H_
