// Indexes the waiters of one object by their sources (core/model/sources.h), and tracks which
// sources have to be read again. A waiter is identified by its serial number, which starts at 1 and
// increases in the order of arrival.
#ifndef PAXOSSTORE_CORE_REPLICA_REQUESTS_WAITER_INDEX_H_
#define PAXOSSTORE_CORE_REPLICA_REQUESTS_WAITER_INDEX_H_

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/replica/requests/changed_keys.h"

namespace paxosstore {

class WaiterIndex {
 public:
  void Add(uint64_t waiter, const std::vector<std::string>& sources);
  void Remove(uint64_t waiter, const std::vector<std::string>& sources);
  // Returns the first waiter of `source` that has arrived after the waiter `after`.
  std::optional<uint64_t> Next(const std::string& source, uint64_t after) const;

  // Records that `keys` have changed. Keys without waiters are ignored.
  void OnChanged(const ChangedKeys& keys);
  // Records whether a read has found items in `source`.
  void OnRead(const std::string& source, bool has_items);
  // Returns whether the last read of any of `sources` has found items.
  bool HasItems(const std::vector<std::string>& sources) const;

  // A source is stale if its key has changed, or if it had items when it was last read.
  bool HasStale() const { return all_changed_ || !changed_.empty() || !with_items_.empty(); }
  // Returns the stale sources, and forgets the changes.
  std::set<std::string> TakeStale();

 private:
  std::map<std::string, std::set<uint64_t>> waiters_;
  // Each source under the hash of its key. That of a group is also under kUnnamedRemovals.
  std::set<std::pair<uint64_t, std::string>> by_key_;
  std::set<std::string> with_items_;
  // Changes are recorded by key, because XREAD gets another source when its "$" is resolved.
  std::set<uint64_t> changed_;
  bool all_changed_ = false;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_REPLICA_REQUESTS_WAITER_INDEX_H_
