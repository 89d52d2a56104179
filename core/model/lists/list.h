// Gives a command access to the elements of one list. Each element has a *rank*, its index from the
// left, and a *place*, the sort key under which it is stored (list_span.h).
#ifndef PAXOSSTORE_CORE_MODEL_LISTS_LIST_H_
#define PAXOSSTORE_CORE_MODEL_LISTS_LIST_H_

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "absl/functional/function_ref.h"
#include "core/model/collection.h"
#include "core/model/keyspace.h"
#include "core/model/lists/list_span.h"

namespace paxosstore::model {

class List {
 public:
  // Opens the list at `key`; both arguments must outlive this object. While it is in use, change
  // `keys` only through it.
  List(Keyspace& keys, std::string_view key);

  // Returns true if the key holds another type. The caller must then reject the command and call no
  // other method.
  bool wrong_type() const { return items_.wrong_type(); }
  uint64_t size() const { return items_.size(); }

  // Adds an element at `end`. Creates the list if it does not exist.
  void Push(End end, std::string value);
  // Removes and returns the element at `end`. Removing the last element deletes the key. REQUIRES:
  // size() > 0.
  std::string Pop(End end);

  // Converts a client's index, where -1 is the last element, to a zero-based index from the left (a
  // rank). Returns nullopt if the index is out of range.
  std::optional<uint64_t> RankOf(int64_t index) const;
  // A range of `count` consecutive elements that starts at the zero-based index `rank`.
  struct Part {
    uint64_t rank = 0;
    uint64_t count = 0;
  };
  // Converts an inclusive range of client indexes, where -1 is the last element, to a start index
  // and a count. The range is clamped to the list.
  Part PartOf(int64_t from, int64_t to) const;

  // Returns the place (the sort key in storage) of the element at the zero-based index `rank`,
  // counted from the left. REQUIRES: rank < size().
  std::string PlaceOf(uint64_t rank) const;
  std::string Get(std::string_view place) const { return items_.Get(place).value_or(""); }
  void Set(std::string_view place, std::string value);
  void Erase(std::string_view place);
  // Inserts `value` to the left or right (`side`) of the element whose sort key is `place`.
  void Insert(End side, std::string_view place, std::string value);
  // Trims the list to the range `part`, removing all other elements.
  void Keep(Part part);

  // A callback that receives an element's place (its sort key) and value, and returns false to
  // stop.
  using Visit = absl::FunctionRef<bool(std::string_view place, std::string_view value)>;
  // Visits elements towards the end `to` until `visit` returns false. Starts at the element whose
  // sort key is `place`, or by default at the opposite end.
  void Scan(End to, Visit visit, std::optional<std::string_view> place = std::nullopt) const;

 private:
  const std::string& PlaceAt(End end) const { return end == End::kLeft ? span_.first : span_.last; }
  // Returns the place (sort key) of the element next to `place` in `direction`, or an empty string
  // if a read has failed. REQUIRES: `place` is not at that end of the list.
  std::string Neighbour(std::string_view place, End direction) const;
  // Removes `count` elements from one end. REQUIRES: count < size().
  void Cut(End end, uint64_t count);
  // Writes `span_`, the positions of the list's two ends, to the key's entry.
  void Note();

  Keyspace& keys_;
  const std::string_view key_;
  Collection items_;
  ListSpan span_;
};

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_LISTS_LIST_H_
