// The acceptor's side of bundles. Rows promise or vote for the items that fit them, and the answers
// leave as one bitmap when they are durable. A bundle of accept requests is remembered until its
// commit notices have arrived. If they have not after ShardOptions::settle_after, this replica
// finishes the entries itself.
#ifndef PAXOSSTORE_CORE_REPLICA_ROWS_RECEIVED_BUNDLES_H_
#define PAXOSSTORE_CORE_REPLICA_ROWS_RECEIVED_BUNDLES_H_

#include <list>
#include <map>
#include <utility>
#include <vector>

#include "core/replica/objects/objects.h"
#include "core/replica/rows/active_rows.h"
#include "core/replica/rows/bundle_sender.h"

namespace paxosstore {

// Hands the general path a message for which an item or a bit stands, as if it had arrived by
// itself.
using DeliverFn = absl::FunctionRef<void(Message single)>;

// Returns whether rows may vote, propose and read: they are enabled, and no data has been lost.
bool AreRowsUsable(const ShardCore& core, const Members& members);

class ReceivedBundles {
 public:
  ReceivedBundles(ShardCore* core, Members* members, Objects* objects, const ActiveRows* active,
                  BundleSender* sender)
      : core_(core), members_(members), objects_(objects), active_(active), sender_(sender) {}

  // Handles a bundle of prepares or accept requests, whose parsed items are `items`.
  void Receive(NodeId from, const Bundle& bundle, const std::vector<BundleItem>& items,
               DeliverFn deliver);
  // Handles a commit notice. One for an unknown bundle is ignored.
  void Learn(NodeId from, const Bitmap& chosen, DeliverFn deliver);
  // Returns the encoded value of the row's vote, or nothing if a short search does not find it.
  std::string_view VoteOf(std::string_view name, const StoredRow& row) const;
  // Turns all rows with an undecided vote or an unreported promise into Objects, and forgets all
  // bundles.
  void PromoteAll();

  // Checks that a timer runs while any bundle is remembered.
  void CheckInvariants() const;

 private:
  using Key = std::pair<NodeId, uint64_t>;  // The sender, and Bundle::number.
  struct Received {
    Key key;
    Bundle bundle;
    std::vector<BundleItem> items;
    std::vector<StoreHandle> handles;
    Instant settle_at;
    // These accept requests wait for their commit notice, or these prepares for the disk.
    ItemSet open = 0;
    ItemSet written = 0;  // Rows have promised or voted for these items.
  };

  using ByKey = std::map<Key, std::list<Received>::iterator>;

  ItemSet WriteAll(Received& received);
  bool Write(Received& received, size_t index, uint32_t data_format);
  bool LearnPrevious(const Row& row, const BundleItem& item);
  void Answer(const Key& key, ItemSet written);
  void Close(ByKey::iterator bundle, ItemSet items);
  Row RowOf(Received& received, size_t index) const;
  void PromoteOldest(bool settle);
  void Arm(Instant at);
  void SettleOldest(Instant due);

  ShardCore* core_;
  Members* members_;
  Objects* objects_;
  const ActiveRows* active_;
  BundleSender* sender_;
  std::list<Received> by_arrival_;
  ByKey by_key_;
  size_t syncing_ = 0;  // The number of answers that wait for the disk.
  bool armed_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_ROWS_RECEIVED_BUNDLES_H_
