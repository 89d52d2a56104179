// The keys of one object in the reference model. Each data type is the standard container that
// resembles it most.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_STATE_H_
#define PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_STATE_H_

#include <compare>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace paxosstore::sim::reference {

using Hash = std::map<std::string, std::string>;
using List = std::vector<std::string>;
using Set = std::set<std::string>;
// Maps members to their scores. Scores are only added, multiplied and compared, which gives the
// same result on every machine.
using SortedSet = std::map<std::string, double>;

// The least and the greatest possible value of a time in milliseconds, such as the deadline of a
// key. They differ if the checker does not know exactly when a command was evaluated.
struct TimeRange {
  int64_t min = 0;
  int64_t max = 0;
  friend auto operator<=>(const TimeRange&, const TimeRange&) = default;
};

struct StreamValue {
  using Id = std::pair<uint64_t, uint64_t>;
  struct Delivery {
    std::string consumer;
    TimeRange at;
    uint64_t count = 1;
    friend auto operator<=>(const Delivery&, const Delivery&) = default;
  };
  struct Group {
    Id delivered;  // the id of the last entry delivered to any consumer
    std::optional<uint64_t> entries_read;
    std::map<Id, Delivery> pending;              // the entries that are not acknowledged
    std::map<std::string, TimeRange> consumers;  // when each consumer was last seen
    friend auto operator<=>(const Group&, const Group&) = default;
  };

  std::map<Id, std::vector<std::string>> entries;
  Id last;             // New ids must be greater than this one.
  Id deleted;          // the greatest id that XDEL has removed
  uint64_t added = 0;  // the number of entries that were ever added
  std::map<std::string, Group> groups;
  friend auto operator<=>(const StreamValue&, const StreamValue&) = default;
};

struct TableValue {
  struct Column {
    std::string name;
    std::string type;  // in lower case
    bool not_null = false;
    bool is_key = false;
    bool has_index = false;
    friend auto operator<=>(const Column&, const Column&) = default;
  };
  // the value of one column in a row; std::monostate stands for NULL
  using Cell = std::variant<std::monostate, int64_t, std::string>;
  using Cells = std::vector<Cell>;

  std::vector<Column> columns;
  std::map<Cells, Cells> rows;  // maps the primary key of each row to all cells of that row
  friend auto operator<=>(const TableValue&, const TableValue&) = default;
};

using Value = std::variant<std::string, Hash, List, Set, SortedSet, StreamValue, TableValue>;

struct Entry {
  // The key's value; never null. Copies of a State share it until one of them modifies it
  // (Call::Edit).
  std::shared_ptr<Value> value;
  std::optional<TimeRange> deadline;
};
// Entries are compared by the content of their values and their deadlines, not by pointers.
bool operator==(const Entry& a, const Entry& b);
std::partial_ordering operator<=>(const Entry& a, const Entry& b);

using State = std::map<std::string, Entry>;

// Returns the name of the value's data type, as the command TYPE reports it.
std::string TypeOf(const Value& value);
// Returns true for a hash, list, set or sorted set without elements. No key holds such a value.
bool IsEmptyCollection(const Value& value);
// Estimates the memory of `state` in bytes, as if it shared no values with other states. The result
// is the same in every build.
uint64_t BytesOf(const State& state);
// Returns a human-readable description of `state`, such as `k = "a", h = {f: "1"}`.
std::string InWords(const State& state);

}  // namespace paxosstore::sim::reference

#endif  // PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_STATE_H_
