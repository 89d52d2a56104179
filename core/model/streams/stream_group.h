// A consumer group of a stream: which entry comes next, and what was delivered to whom and is not
// acknowledged yet.
//
// Each delivered entry is stored twice: by its id, with its consumer, and by its consumer. So the
// cost of a command depends on the entries that it touches, not on how many are pending.
#ifndef PAXOSSTORE_CORE_MODEL_STREAMS_STREAM_GROUP_H_
#define PAXOSSTORE_CORE_MODEL_STREAMS_STREAM_GROUP_H_

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/function_ref.h"
#include "core/model/streams/stream.h"

namespace paxosstore::model {

struct GroupHead {
  StreamId last;  // the id of the last entry delivered
  // How many entries the group has read since the stream was created; nullopt if unknown.
  std::optional<uint64_t> entries_read;
  uint64_t pending = 0;
  uint64_t consumers = 0;
};

struct Consumer {
  int64_t seen_ms = 0;  // when the consumer was last active, in Unix milliseconds
  uint64_t pending = 0;
};

// Describes a stream entry that was delivered to a consumer and is not acknowledged yet.
struct Delivery {
  std::string consumer;
  int64_t at_ms = 0;
  uint64_t times = 0;
};

class StreamGroup {
 public:
  // Opens the consumer group `name` of `stream`. The group need not exist. `stream` must outlive
  // this.
  StreamGroup(Stream& stream, std::string_view name);

  bool exists() const { return exists_; }
  const GroupHead& head() const { return head_; }
  // Replaces the group's metadata. Creates the group if it does not exist.
  void SetHead(const GroupHead& head);
  // Deletes the group with its consumers and pending entries.
  // REQUIRES for this method and all below: exists().
  void Destroy();

  std::optional<Consumer> FindConsumer(std::string_view name) const;
  // Records `now_ms` as the time when the consumer was last active, and creates the consumer if
  // necessary. Returns true if it was created.
  bool TouchConsumer(std::string_view name, int64_t now_ms);
  // Deletes the consumer and its pending entries. Returns the number of those entries.
  uint64_t DeleteConsumer(std::string_view name);

  std::optional<Delivery> FindPending(StreamId id) const;
  // Marks the entries as pending for delivery.consumer, which must exist, and takes them from any
  // previous owner.
  void SetPending(std::span<const StreamId> ids, const Delivery& delivery);
  void SetPending(StreamId id, const Delivery& delivery) { SetPending({&id, 1}, delivery); }
  // Removes an entry from the pending entries. Returns false if it was not pending.
  bool Acknowledge(StreamId id);

  // Returns the least pending id, or the greatest if `reverse` is true; 0-0 if there is none.
  StreamId FirstPending(bool reverse) const;
  using VisitPending = absl::FunctionRef<bool(StreamId id, const Delivery& delivery)>;
  void ScanPending(StreamId from, StreamId to, VisitPending visit) const;
  using VisitId = absl::FunctionRef<bool(StreamId id)>;
  void ScanPendingOf(std::string_view consumer, StreamId from, VisitId visit) const;
  using VisitConsumer = absl::FunctionRef<bool(std::string_view name, const Consumer& consumer)>;
  void ScanConsumers(VisitConsumer visit) const;

 private:
  std::string NameOf(char kind, std::string_view rest = {}) const;
  void PutConsumer(std::string_view name, const Consumer& consumer, bool is_new);
  void AddToPending(std::string_view consumer, int64_t difference);

  Stream& stream_;
  const std::string name_;
  GroupHead head_;
  bool exists_ = false;
};

// Returns the names of the consumer groups, in ascending order.
std::vector<std::string> GroupsOf(const Stream& stream);

// How far a consumer group is behind its stream. Where entries were deleted, this may not be known.

// Returns how many entries were ever added up to and including `id`, or nullopt if unknown.
std::optional<uint64_t> AddedUpTo(const Stream& stream, StreamId id);
// Returns the consumer group's count of entries read (GroupHead::entries_read) after one more
// entry, `head.last`, was delivered to it. Returns nullopt if the count is unknown.
std::optional<uint64_t> EntriesReadAfterOne(const Stream& stream, const GroupHead& head);
// Returns the number of entries that the group has not read, or nullopt if unknown.
std::optional<uint64_t> LagOf(const Stream& stream, const GroupHead& head);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_STREAMS_STREAM_GROUP_H_
