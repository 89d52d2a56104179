// The shadow of one shard's log: a trivial model of the state of each object, of the earlier
// entries that the log must keep, and of the states that a crash may leave. It outlives the
// processes of the shard, and shares no code with storage/.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_LOG_SHADOW_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_LOG_SHADOW_H_

#include <algorithm>
#include <cstdint>
#include <functional>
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
    // The oldest chosen entry that is needed to rebuild the object's data, because all later
    // entries only change it.
    EntryId base;
    // The serial number of the log write that has produced this state (see writes()).
    uint64_t write = 0;
  };
  struct Object {
    // The states in which a crash may leave the object, oldest first. The last is the current one.
    std::vector<State> possible = {State()};
    // The chosen values by entry, from the oldest entry that a state in `possible` needs.
    std::map<EntryId, ValuePtr> chosen;
    // The log is allowed to discard the object's entries up to and including this one.
    EntryId released;
    // The highest entry of the object that was ever written to the log as chosen.
    EntryId highest;
    // False if the object's state is unknown, because its record was unreadable after disk damage.
    bool known = true;

    const LogState& log() const { return possible.back().log; }
  };
  using Objects = std::map<std::string, Object, std::less<>>;

  // Returns the model's state of the object. For an object that was never written, the state is
  // marked as LogState::unrecorded.
  const Object& Of(std::string_view object) const;
  const Objects& objects() const { return objects_; }

  // Records that `record` was written to the log, which gives its object a new state.
  void Write(const EntryRecord& record);
  // Records a log write that replaces the whole state of the object by `state`.
  void Set(std::string_view object, const LogState& state);
  void Release(std::string_view object, EntryId upto);

  // Returns the number of calls of Write and Set so far.
  uint64_t writes() const { return writes_; }
  // Records that the log has made its first `count` writes (as counted by writes()) durable.
  void OnDurable(uint64_t count) { durable_ = std::max(durable_, count); }

  // Makes the state that a restarted log has found the current one. Returns false if a crash cannot
  // leave that state.
  [[nodiscard]] bool OnRecovered(std::string_view object, const LogState& found);
  // Takes `found` as the object's state without checking it, because the log has restarted after a
  // data loss. `found` is nullopt if the log cannot read the object.
  void Adopt(std::string_view object, const std::optional<LogState>& found);
  // Returns true if the log has ever restarted after a possible data loss (see Adopt). It may then
  // lack earlier entries.
  bool has_lost() const { return has_lost_; }
  // Whether the disk has kept everything since the log was last opened. Its next start must then
  // find all durable states, even if an earlier start has followed a loss.
  bool intact() const { return intact_; }
  void set_intact(bool intact) { intact_ = intact; }

  // Records a write of the Generations, and returns its number for OnGenerationsDurable.
  uint64_t WriteGenerations(const Generations& generations);
  void OnGenerationsDurable(uint64_t number);
  // Returns true if a start may find these Generations.
  bool MayRecover(const Generations& found) const;

  // If this is set, CheckedLog::LoadEntry passes each value through it. That simulates a replica
  // whose value differs from those of the others.
  std::function<void(std::string_view object, Value& value)> falsify;
  // If this is set, CheckedLog::Load calls it with each state that it returns.
  std::function<void(std::string_view object, const LogState& state)> on_load;

 private:
  Object& FindOrAdd(std::string_view object);
  void Push(Object& object, LogState log);
  void ForgetOverwritten(Object& object) const;

  Objects objects_;
  uint64_t writes_ = 0;
  uint64_t durable_ = 0;
  bool has_lost_ = false;
  bool intact_ = false;
  // The Generations that a crash may leave, by the numbers of their writes.
  std::map<uint64_t, Generations> generations_ = {{0, {}}};
};

// Returns true if both values are null, or are equal in all fields and not only in their ids.
bool HaveSameContent(const ValuePtr& a, const ValuePtr& b);
// Returns true if both states have the same chosen and pending content. The state of an object
// without a record equals an empty state.
bool HaveSameContent(const LogState& a, const LogState& b);

// Returns a description such as "version 7, pending m=3.2 n=1.1 v=1/1/4".
std::string DescribeLogState(const LogState& state);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_SHADOW_LOG_SHADOW_H_
