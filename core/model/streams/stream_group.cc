#include "core/model/streams/stream_group.h"

#include <utility>
#include <vector>

#include "core/base/codec.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/model/element_name.h"

namespace paxosstore::model {
namespace {

// The first byte of an element's name. The group's name follows. Except for kGroup, it is prefixed
// with its length, so that the elements of one group are together.
constexpr char kGroup = 'g', kConsumer = 'c', kPending = 'p', kPendingOf = 'q';

std::string Encode(const GroupHead& head) {
  std::string bytes = Encode(head.last);
  PutVarint(bytes, head.entries_read.has_value() ? *head.entries_read + 1 : 0);
  PutVarint(bytes, head.pending);
  PutVarint(bytes, head.consumers);
  return bytes;
}

GroupHead DecodeGroupHead(std::string_view bytes) {
  GroupHead head;
  head.last = DecodeStreamId(bytes);
  Decoder in(bytes.substr(std::min<size_t>(bytes.size(), 16)));
  const uint64_t read = in.Varint();
  if (read > 0) head.entries_read = read - 1;
  head.pending = in.Varint();
  head.consumers = in.Varint();
  return head;
}

Consumer DecodeConsumer(std::string_view bytes) {
  Decoder in(bytes);
  Consumer consumer;
  consumer.seen_ms = static_cast<int64_t>(in.Varint());
  consumer.pending = in.Varint();
  return consumer;
}

Delivery DecodeDelivery(std::string_view bytes) {
  Decoder in(bytes);
  Delivery delivery;
  delivery.consumer = in.Bytes();
  delivery.at_ms = static_cast<int64_t>(in.Varint());
  delivery.times = in.Varint();
  return delivery;
}

std::string WithLength(std::string_view name) {
  std::string bytes;
  PutBytes(bytes, name);
  return bytes;
}

bool MayHaveGapsBehind(const Stream& stream, StreamId id) {
  const StreamId deleted = stream.head().greatest_deleted;
  return stream.head().length > 0 && deleted != StreamId() && id <= deleted;
}

}  // namespace

StreamGroup::StreamGroup(Stream& stream, std::string_view name) : stream_(stream), name_(name) {
  if (!stream_.exists()) return;
  const std::optional<std::string> head = stream_.items().Get(NameOf(kGroup));
  exists_ = head.has_value();
  if (exists_) head_ = DecodeGroupHead(*head);
}

std::string StreamGroup::NameOf(char kind, std::string_view rest) const {
  std::string name(1, kind);
  name += kind == kGroup ? name_ : WithLength(name_);
  return name.append(rest);
}

void StreamGroup::SetHead(const GroupHead& head) {
  head_ = head;
  const bool is_new = !std::exchange(exists_, true);
  if (is_new) {
    StreamHead stream = stream_.head();
    ++stream.groups;
    stream_.SetHead(stream);
  }
  stream_.items().Put(NameOf(kGroup), Encode(head_), is_new);
}

void StreamGroup::Destroy() {
  for (const char kind : {kConsumer, kPending, kPendingOf}) {
    const std::string from = NameOf(kind);
    const uint64_t count = kind == kConsumer ? head_.consumers : head_.pending;
    if (count > 0) stream_.items().RemoveRange(from, PrefixEnd(from), count);
  }
  stream_.items().Remove(NameOf(kGroup));
  exists_ = false;
  StreamHead stream = stream_.head();
  --stream.groups;
  stream_.SetHead(stream);
}

std::optional<Consumer> StreamGroup::FindConsumer(std::string_view name) const {
  const std::optional<std::string> bytes = stream_.items().Get(NameOf(kConsumer, name));
  if (!bytes.has_value()) return std::nullopt;
  return DecodeConsumer(*bytes);
}

void StreamGroup::PutConsumer(std::string_view name, const Consumer& consumer, bool is_new) {
  std::string bytes;
  PutVarint(bytes, static_cast<uint64_t>(consumer.seen_ms));
  PutVarint(bytes, consumer.pending);
  stream_.items().Put(NameOf(kConsumer, name), std::move(bytes), is_new);
}

bool StreamGroup::TouchConsumer(std::string_view name, int64_t now_ms) {
  const std::optional<Consumer> before = FindConsumer(name);
  Consumer consumer = before.value_or(Consumer());
  consumer.seen_ms = now_ms;
  PutConsumer(name, consumer, !before.has_value());
  if (before.has_value()) return false;
  GroupHead head = head_;
  ++head.consumers;
  SetHead(head);
  return true;
}

uint64_t StreamGroup::DeleteConsumer(std::string_view name) {
  const std::optional<Consumer> consumer = FindConsumer(name);
  if (!consumer.has_value()) return 0;
  std::vector<StreamId> pending;
  ScanPendingOf(name, {}, [&](StreamId id) {
    pending.push_back(id);
    return true;
  });
  for (const StreamId id : pending) Acknowledge(id);
  stream_.items().Remove(NameOf(kConsumer, name));
  GroupHead head = head_;
  --head.consumers;
  SetHead(head);
  return consumer->pending;
}

std::optional<Delivery> StreamGroup::FindPending(StreamId id) const {
  const std::optional<std::string> bytes = stream_.items().Get(NameOf(kPending, Encode(id)));
  if (!bytes.has_value()) return std::nullopt;
  return DecodeDelivery(*bytes);
}

void StreamGroup::AddToPending(std::string_view name, int64_t difference) {
  Consumer consumer = FindConsumer(name).value_or(Consumer());
  consumer.pending += static_cast<uint64_t>(difference);
  PutConsumer(name, consumer, /*is_new=*/false);
  GroupHead head = head_;
  head.pending += static_cast<uint64_t>(difference);
  SetHead(head);
}

void StreamGroup::SetPending(std::span<const StreamId> ids, const Delivery& delivery) {
  std::string bytes;
  PutBytes(bytes, delivery.consumer);
  PutVarint(bytes, static_cast<uint64_t>(delivery.at_ms));
  PutVarint(bytes, delivery.times);
  std::string name = NameOf(kPendingOf, WithLength(delivery.consumer));
  const size_t id_at = name.size();
  int64_t gained = 0;
  for (const StreamId id : ids) {
    // Stop once the evaluation is aborted, because each further id would copy the group and
    // consumer names again.
    if (stream_.gave_up()) return;
    const std::optional<Delivery> before = FindPending(id);
    stream_.items().Put(NameOf(kPending, Encode(id)), bytes, !before.has_value());
    if (before.has_value() && before->consumer == delivery.consumer) continue;
    if (before.has_value()) {
      stream_.items().Remove(NameOf(kPendingOf, WithLength(before->consumer) + Encode(id)));
      AddToPending(before->consumer, -1);
    }
    stream_.items().Put(name.erase(id_at).append(Encode(id)), {}, /*is_new=*/true);
    ++gained;
  }
  if (gained > 0) AddToPending(delivery.consumer, gained);
}

bool StreamGroup::Acknowledge(StreamId id) {
  const std::optional<Delivery> before = FindPending(id);
  if (!before.has_value()) return false;
  DECISION(CurrentObject(), "acknowledges stream entry {} of consumer {}", id, before->consumer);
  stream_.items().Remove(NameOf(kPending, Encode(id)));
  stream_.items().Remove(NameOf(kPendingOf, WithLength(before->consumer) + Encode(id)));
  if (!PLANTED_BUG(kReceiptKeepsCount)) AddToPending(before->consumer, -1);
  return true;
}

StreamId StreamGroup::FirstPending(bool reverse) const {
  const std::string all = NameOf(kPending);
  StreamId first;
  stream_.items().Scan({.from = all, .to = PrefixEnd(all), .reverse = reverse},
                       [&](std::string_view name, std::string_view) {
                         first = DecodeStreamId(name.substr(all.size()));
                         return false;
                       });
  return first;
}

void StreamGroup::ScanPending(StreamId from, StreamId to, VisitPending visit) const {
  if (from > to) return;
  const std::string all = NameOf(kPending);
  stream_.items().Scan({.from = all + Encode(from), .to = all + Encode(to) + '\0'},
                       [&](std::string_view name, std::string_view value) {
                         return visit(DecodeStreamId(name.substr(all.size())),
                                      DecodeDelivery(value));
                       });
}

void StreamGroup::ScanPendingOf(std::string_view consumer, StreamId from, VisitId visit) const {
  const std::string all = NameOf(kPendingOf, WithLength(consumer));
  stream_.items().Scan({.from = all + Encode(from), .to = PrefixEnd(all)},
                       [&](std::string_view name, std::string_view) {
                         return visit(DecodeStreamId(name.substr(all.size())));
                       });
}

void StreamGroup::ScanConsumers(VisitConsumer visit) const {
  const std::string all = NameOf(kConsumer);
  stream_.items().Scan({.from = all, .to = PrefixEnd(all)},
                       [&](std::string_view name, std::string_view value) {
                         return visit(name.substr(all.size()), DecodeConsumer(value));
                       });
}

std::vector<std::string> GroupsOf(const Stream& stream) {
  const std::string from(1, kGroup), to(1, kGroup + 1);
  std::vector<std::string> names;
  stream.items().Scan({.from = from, .to = to}, [&](std::string_view name, std::string_view) {
    names.emplace_back(name.substr(1));
    return true;
  });
  return names;
}

std::optional<uint64_t> AddedUpTo(const Stream& stream, StreamId id) {
  const StreamHead& head = stream.head();
  if (head.added == 0) return 0;
  if (head.length == 0 && id <= head.last) return head.added;
  if (id == head.last) return head.added;
  if (id > head.last) return std::nullopt;
  const StreamId first = stream.First().value_or(StreamId());
  const bool whole = head.greatest_deleted == StreamId() || head.greatest_deleted < first;
  if (whole && id < first) return head.added - head.length;
  if (whole && id == first) return head.added - head.length + 1;
  return std::nullopt;
}

std::optional<uint64_t> EntriesReadAfterOne(const Stream& stream, const GroupHead& head) {
  if (head.entries_read.has_value() && !MayHaveGapsBehind(stream, head.last)) {
    return *head.entries_read + 1;
  }
  return AddedUpTo(stream, head.last);
}

std::optional<uint64_t> LagOf(const Stream& stream, const GroupHead& head) {
  const uint64_t added = stream.head().added;
  if (added == 0) return 0;
  std::optional<uint64_t> read = head.entries_read;
  if (!read.has_value() || MayHaveGapsBehind(stream, head.last))
    read = AddedUpTo(stream, head.last);
  if (!read.has_value()) return std::nullopt;
  return added - *read;
}

}  // namespace paxosstore::model
