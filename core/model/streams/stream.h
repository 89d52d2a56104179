// Gives a command access to the entries of one stream. Its consumer groups are in stream_group.h.
#ifndef PAXOSSTORE_CORE_MODEL_STREAMS_STREAM_H_
#define PAXOSSTORE_CORE_MODEL_STREAMS_STREAM_H_

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/function_ref.h"
#include "core/model/collection.h"
#include "core/model/keyspace.h"
#include "core/model/streams/stream_id.h"

namespace paxosstore::model {

// The metadata of a stream, stored in KeyEntry::value. An empty stream keeps it too, because its
// next entry needs a greater id.
struct StreamHead {
  uint64_t length = 0;
  StreamId last;  // the greatest id ever assigned
  StreamId greatest_deleted;
  uint64_t added = 0;  // the number of entries ever added, including deleted ones
  uint64_t groups = 0;
  friend bool operator==(const StreamHead&, const StreamHead&) = default;
};
std::string Encode(const StreamHead& head);
std::optional<StreamHead> DecodeStreamHead(std::string_view bytes);

class Stream {
 public:
  // Opens the stream at `key`; both arguments must outlive this object. While it is in use, change
  // `keys` only through it.
  Stream(Keyspace& keys, std::string_view key);
  Stream(const Stream&) = delete;
  Stream& operator=(const Stream&) = delete;

  // Returns true if the key holds another type. The caller must then reject the command and call no
  // other method.
  bool wrong_type() const { return items_.wrong_type(); }
  bool exists() const { return items_.entry() != nullptr; }
  const StreamHead& head() const { return head_; }
  // Replaces the stream's metadata. Creates the stream if it does not exist.
  void SetHead(const StreamHead& head);
  // Returns the collection that stores the stream's entries and the data of its consumer groups.
  Collection& items() { return items_; }
  const Collection& items() const { return items_; }
  // Returns true if the command has produced too much data. Its further changes are then dropped.
  bool gave_up() const { return keys_.elements().gave_up(); }

  // Appends an entry with `id` and the alternating field names and values in `fields`. REQUIRES:
  // `id` is greater than head().last.
  void Append(StreamId id, std::span<const std::string> fields);
  // Deletes an entry. Returns false if it did not exist.
  bool Delete(StreamId id);
  // Deletes the oldest entries, whose ids are `ids` in ascending order. Unlike Delete, this leaves
  // no gap between entries, so StreamHead::greatest_deleted does not change.
  void Trim(std::span<const StreamId> ids);
  // Returns the entry's fields and values, or nullopt if there is no such entry.
  std::optional<std::vector<std::string>> Get(StreamId id) const;
  // Visits the entries in [from, to], ascending or descending, until `visit` returns false.
  using Visit = absl::FunctionRef<bool(StreamId id, std::vector<std::string> fields)>;
  void Scan(StreamId from, StreamId to, bool reverse, Visit visit) const;
  std::optional<StreamId> First() const { return FirstOfScan(/*reverse=*/false); }
  // Returns the id of the newest entry that still exists.
  std::optional<StreamId> Last() const { return FirstOfScan(/*reverse=*/true); }
  // Returns the number of entries after `id`, but at most `most`.
  uint64_t CountAfter(StreamId id, uint64_t most) const;

 private:
  std::optional<StreamId> FirstOfScan(bool reverse) const;

  Keyspace& keys_;
  const std::string_view key_;
  Collection items_;
  StreamHead head_;
};

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_STREAMS_STREAM_H_
