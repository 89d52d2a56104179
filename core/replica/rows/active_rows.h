// The rows that have unanswered requests. Their structs are reused, so that a request allocates
// nothing here.
#ifndef PAXOSSTORE_CORE_REPLICA_ROWS_ACTIVE_ROWS_H_
#define PAXOSSTORE_CORE_REPLICA_ROWS_ACTIVE_ROWS_H_

#include <boost/intrusive/unordered_set.hpp>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

#include "absl/hash/hash.h"
#include "absl/strings/string_view.h"
#include "core/paxos/group.h"
#include "core/paxoslog/entry_store.h"
#include "core/replica/objects/op.h"
#include "core/runtime/runtime.h"

namespace paxosstore {

struct SentBundle;

struct ActiveRow : boost::intrusive::unordered_set_base_hook<boost::intrusive::store_hash<true>> {
  enum class Stage : uint8_t {
    kUnused,
    kScheduled,  // Its queued requests start in a task that has been posted.
    kLoading,    // Its value is being read from the disk.
    kWaiting,    // Its queued requests wait for another replica's entry.
    kBundled,    // Its started requests are an item of `bundle`.
  };
  Stage stage = Stage::kUnused;
  std::string name;
  StoreHandle handle;
  const Group* group = nullptr;
  // The requests that were evaluated together, with the replies that they get once a quorum has
  // answered. For reads, Batch::entry is the entry that they saw.
  Batch started;
  std::vector<OpPtr> queued;  // The later requests, in the order of arrival.
  // The deadline of the row's proposal if that is a skip value. Such a proposal has no requests in
  // `started`, which would otherwise determine the deadline.
  Instant skip_deadline;

  // The row's item.
  struct Item {
    SentBundle* bundle = nullptr;
    size_t index = 0;
    size_t value_at = 0, value_size = 0;  // Where the proposed value is in SentBundle::items.
    Ballot previous_chosen_at;
  } item;

  // The read of the row's value from the disk.
  struct Load {
    uint64_t number = 0;  // It tells this read from earlier ones.
    TimerId timeout;
    EntryId entry;
    std::string value;  // The encoded value of `entry`, once it has arrived.
  } load;

  // The wait for another replica's entry (waiting_rows.h).
  struct Wait {
    Instant since;
    Duration limit;
    // True if such an entry was chosen ahead of the queued requests, or was awaited in vain.
    bool is_over = false;
  } wait;
};

class ActiveRows {
 public:
  // Returns null if the row has no requests.
  ActiveRow* Find(std::string_view name) const;
  // Returns the row. One that had no requests is in the stage kUnused, and must be started or
  // removed.
  ActiveRow& FindOrAdd(std::string_view name, const Group& group);
  // Makes `row` unused. Its address stays valid until ReleaseMemory.
  void Remove(ActiveRow& row);
  bool empty() const { return by_name_.empty(); }
  size_t size() const { return by_name_.size(); }

  // All structs, including the unused ones, in a deterministic order.
  std::deque<ActiveRow>& all() { return rows_; }
  const std::deque<ActiveRow>& all() const { return rows_; }
  // Frees what a burst of requests has left, if no row is active.
  void ReleaseMemory();

 private:
  struct NameOf {
    using type = absl::string_view;
    type operator()(const ActiveRow& row) const { return row.name; }
  };
  // Rows come and go with every request. An intrusive table hashes each name only once.
  using Table =
      boost::intrusive::unordered_set<ActiveRow, boost::intrusive::key_of_value<NameOf>,
                                      boost::intrusive::hash<absl::Hash<absl::string_view>>,
                                      boost::intrusive::power_2_buckets<true>,
                                      boost::intrusive::compare_hash<true>>;

  std::deque<ActiveRow> rows_;
  std::vector<ActiveRow*> unused_;
  std::vector<Table::bucket_type> buckets_{16};
  mutable Table by_name_{
      Table::bucket_traits(buckets_.data(), buckets_.size())};  // It is never iterated.
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_ROWS_ACTIVE_ROWS_H_
