// The state of one bundle at its sender: its items, their rows, and the answers so far.
#ifndef PAXOSSTORE_CORE_REPLICA_ROWS_SENT_BUNDLE_H_
#define PAXOSSTORE_CORE_REPLICA_ROWS_SENT_BUNDLE_H_

#include <algorithm>
#include <array>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "core/messages/bundle.h"
#include "core/paxoslog/row_rules.h"
#include "core/replica/rows/active_rows.h"

namespace paxosstore {

struct SentBundle {
  Bundle message;
  // The encoded accept requests or read queries. More are appended until the bundle is sent.
  std::shared_ptr<std::string> items;
  // True while the bundle must not leave, because this replica's own records are not durable. A
  // restarted replica could otherwise use the ballot of a prepare or of a first entry again.
  bool awaits_disk = false;
  const Group* group = nullptr;
  ConfigurationId configuration;
  Incarnation incarnation;
  std::vector<ActiveRow*> rows;  // The row of each item. It is valid while the item is open.
  ItemSet open = 0;              // These items are undecided rows.
  ItemSet promoted = 0;          // Objects may still wait for the answers to these items.
  // Another replica wrote the previous entry of these items, so it is likely to wait for their
  // notice.
  ItemSet contested = 0;
  AnswerBits answers = {};  // The durable promises or votes, or the confirmations of reads.
  std::array<Generation, kReplicasMax> generations = {};  // In which the replicas have answered.
  ReplicaSet asked;                                       // The receivers, and this replica.
  Instant sent_at;
  Instant two_voted_at;         // When an item first lacked only its third vote; zero if none has.
  Instant resend_at;            // When the general path would repeat an item's message.
  Instant deadline{INT64_MAX};  // When the first request of any item times out.
  TimerId timer;
};

// Adds the row as an open item. The caller has to append its encoding.
inline void AddItem(SentBundle& bundle, ActiveRow& active) {
  active.stage = ActiveRow::Stage::kBundled;
  active.item = {&bundle, bundle.rows.size(), 0, 0, Ballot()};
  bundle.open |= OnlyItem(bundle.rows.size());
  bundle.rows.push_back(&active);
  const std::vector<OpPtr>& ops = active.started.ops;
  bundle.deadline =
      std::min(bundle.deadline, ops.empty() ? active.skip_deadline : ops.front()->deadline);
}

// Adds the row as an item that proposes the encoded `value`.
inline void AddProposal(SentBundle& bundle, ActiveRow& active, Ballot previous_chosen_at,
                        std::string_view value, bool is_contested) {
  AddItem(bundle, active);
  if (is_contested) bundle.contested |= OnlyItem(active.item.index);
  AppendAcceptItem(active.name, active.started.entry.Previous(), previous_chosen_at, value,
                   *bundle.items);
  active.item.previous_chosen_at = previous_chosen_at;
  active.item.value_size = value.size();
  active.item.value_at = bundle.items->size() - value.size();
}

// Removes the items that are not open, and renumbers the others. REQUIRES: the bundle has not left.
void DropClosedItems(SentBundle& bundle);
// Returns the open items that have the vote of this replica and of another one.
ItemSet ItemsWithTwoVotes(const SentBundle& bundle);
// Returns the replicas that have answered all of `items`.
ReplicaSet AnswerersOf(const SentBundle& bundle, ItemSet items);

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_ROWS_SENT_BUNDLE_H_
