// The entries of one stream as an evaluator sees them. Its consumer groups are in stream_group.h.
#ifndef PAXOSSTORE_CORE_MODEL_STREAM_H_
#define PAXOSSTORE_CORE_MODEL_STREAM_H_

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/function_ref.h"
#include "core/model/collection.h"
#include "core/model/keyspace.h"
#include "core/model/stream_id.h"

namespace paxosstore::model {

// KeyEntry::value. Also an empty stream has one: its next entry needs a greater id.
struct StreamHead {
  uint64_t length = 0;
  StreamId last;  // the greatest id ever given
  StreamId greatest_deleted;
  uint64_t added = 0;  // entries ever added
  uint64_t groups = 0;
  friend bool operator==(const StreamHead&, const StreamHead&) = default;
};
std::string Encode(const StreamHead& head);
std::optional<StreamHead> DecodeStreamHead(std::string_view bytes);

class Stream {
 public:
  // The stream at `key`; both arguments must outlive this. While it is in use, change `keys` only
  // through it.
  Stream(Keyspace& keys, std::string_view key);
  Stream(const Stream&) = delete;
  Stream& operator=(const Stream&) = delete;

  // The key holds another type: refuse the command, and call nothing else here.
  bool wrong_type() const { return items_.wrong_type(); }
  bool exists() const { return items_.entry() != nullptr; }
  const StreamHead& head() const { return head_; }
  // Changes it, and creates the stream if there is none.
  void SetHead(const StreamHead& head);
  // Everything that the stream consists of, also its groups.
  Collection& items() { return items_; }
  const Collection& items() const { return items_; }
  // The command has made too much. Its further changes are dropped.
  bool gave_up() const { return keys_.elements().gave_up(); }

  // REQUIRES: `id` is greater than head().last.
  void Append(StreamId id, std::span<const std::string> fields);
  // False if there is none.
  bool Delete(StreamId id);
  // The same for the oldest entry: it leaves no gap. REQUIRES: it is there.
  void Trim(StreamId id);
  // Fields and values; nothing if there is no such entry.
  std::optional<std::vector<std::string>> Get(StreamId id) const;
  // The entries in [from, to], ascending or descending, until `visit` returns false.
  using Visit = absl::FunctionRef<bool(StreamId id, std::vector<std::string> fields)>;
  void Scan(StreamId from, StreamId to, bool reverse, Visit visit) const;
  std::optional<StreamId> First() const;
  // How many entries lie behind an id, but counts no more than `most`.
  uint64_t CountAfter(StreamId id, uint64_t most) const;

 private:
  Keyspace& keys_;
  const std::string_view key_;
  Collection items_;
  StreamHead head_;
};

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_STREAM_H_
