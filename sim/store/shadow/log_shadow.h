// The shadow of one shard's log: a trivial model of the state of each object, of the earlier
// entries that the log must keep, and of the states that a crash may leave. It outlives the
// processes of the shard, and shares no code with storage/.
#ifndef PAXOSSTORE_SIM_STORE_SHADOW_LOG_SHADOW_H_
#define PAXOSSTORE_SIM_STORE_SHADOW_LOG_SHADOW_H_

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/paxoslog/entry_store.h"

namespace paxosstore::sim {

class LogShadow {
 public:
  struct State {
    LogState log = {{}, nullptr, {}, false, /*unrecorded=*/true};
    // The oldest chosen entry that the newest one depends on.
    EntryId base;
    uint64_t write = 0;  // the number of the write that has led to this state
  };
  struct Object {
    // The states that a crash may leave, oldest first. The last one is the current one.
    std::vector<State> possible = {State()};
    std::map<EntryId, ValuePtr> chosen;  // the chosen values, from the oldest possible base on
    EntryId released;                    // the log may forget the entries up to this one
    EntryId highest;                     // the highest entry that was ever written as chosen
    bool known = true;  // False if damage has kept the shadow from reading the state.

    const LogState& log() const { return possible.back().log; }
  };
  using Objects = std::map<std::string, Object, std::less<>>;

  // Returns the shadow of the object. If the log was never given anything for the object, the
  // result has no record.
  const Object& Of(std::string_view object) const;
  const Objects& objects() const { return objects_; }

  void Write(const EntryRecord& record);
  // Replaces the whole state of the object.
  void Set(std::string_view object, const LogState& state);
  void Release(std::string_view object, EntryId upto);

  // Returns the number of calls of Write and Set so far.
  uint64_t writes() const { return writes_; }
  // Records that the first `count` writes are durable.
  void OnDurable(uint64_t count) { durable_ = std::max(durable_, count); }

  // Makes the state that a restarted log has found the current one. Returns false if a crash cannot
  // leave that state.
  [[nodiscard]] bool OnRecovered(std::string_view object, const LogState& found);
  // Adopts the state that a log has found after it has lost data. `found` is nullopt if the log
  // cannot read the object.
  void Adopt(std::string_view object, const std::optional<LogState>& found);
  // Returns whether Adopt was ever called. Then the log may lack earlier entries.
  bool has_lost() const { return has_lost_; }

 private:
  Object& FindOrAdd(std::string_view object);
  void Push(Object& object, LogState log);
  void ForgetOverwritten(Object& object) const;

  Objects objects_;
  uint64_t writes_ = 0;
  uint64_t durable_ = 0;
  bool has_lost_ = false;
};

// Both overloads compare all fields of the values, not only their ids.
bool HaveSameContent(const ValuePtr& a, const ValuePtr& b);
// A state without a record equals an empty one.
bool HaveSameContent(const LogState& a, const LogState& b);

// Returns a description such as "version 7, pending m=3.2 n=1.1 v=1/1/4".
std::string DescribeLogState(const LogState& state);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_SHADOW_LOG_SHADOW_H_
