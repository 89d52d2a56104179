#include "sim/store/shards/wire_size.h"

#include <variant>

#include "core/base/cost.h"
#include "core/model/reply.h"

namespace paxosstore::sim {
namespace {

constexpr uint64_t kFrameBytes = 40;  // The size of an empty frame.
constexpr uint64_t kItemBytes = 12;   // The size of an item in a list, without its name.

uint64_t SizeOf(const ValuePtr& value) {
  return value == nullptr
             ? 0
             : kItemBytes + value->payload.size() + value->window.size() + value->effects.size();
}

struct BodySize {
  uint64_t operator()(const PaxosMessage& m) const {
    uint64_t bytes = m.object.size() + SizeOf(m.state.value) + SizeOf(m.view.value);
    if (m.accept_request.has_value()) bytes += SizeOf(m.accept_request->value);
    if (m.chosen.has_value()) bytes += SizeOf(m.chosen->value);
    return bytes;
  }
  uint64_t operator()(const ReadQuery& m) const { return m.object.size(); }
  uint64_t operator()(const ReadReply& m) const {
    return m.object.size() + (m.newer.has_value() ? SizeOf(m.newer->value) : 0);
  }
  uint64_t operator()(const std::vector<ReadQuery>& queries) const {
    uint64_t bytes = 0;
    for (const ReadQuery& query : queries) bytes += kItemBytes + query.object.size();
    return bytes;
  }
  uint64_t operator()(const ReadBundle& m) const { return (*this)(m.queries); }
  uint64_t operator()(const UnchangedBundle& m) const { return (*this)(m.queries); }
  uint64_t operator()(const RowMessage& m) const {
    return m.bitmaps.size() * kItemBytes + (m.bundle.has_value() ? m.bundle->items->size() : 0);
  }
  uint64_t operator()(const std::vector<ObjectVersion>& versions) const {
    uint64_t bytes = 0;
    for (const ObjectVersion& version : versions) bytes += kItemBytes + version.object.size();
    return bytes;
  }
  uint64_t operator()(const RangeQuery& m) const {
    return m.ranges.size() * 2 * kItemBytes + (*this)(m.versions);
  }
  uint64_t operator()(const RangeReply& m) const {
    uint64_t bytes = m.differing.size();
    for (const RangeReply::Entry& entry : m.entries)
      bytes += kItemBytes + entry.object.size() + entry.value.size() + entry.elements.size();
    for (const std::string& object : m.unsettled) bytes += kItemBytes + object.size();
    return bytes;
  }
  uint64_t operator()(const VersionDigest& m) const {
    uint64_t bytes = m.after.size() + m.upto.size() + (*this)(m.items);
    for (const auto& checksum : m.checksums) bytes += kItemBytes + checksum.object.size();
    return bytes;
  }
  uint64_t operator()(const ListQuery& m) const { return m.after.size(); }
  uint64_t operator()(const ListReply& m) const {
    uint64_t bytes = 0;
    for (const std::string& object : m.objects) bytes += kItemBytes + object.size();
    return bytes;
  }
  uint64_t operator()(const ElementsQuery& m) const { return m.object.size() + m.after.size(); }
  uint64_t operator()(const ElementsReply& m) const {
    uint64_t bytes = m.object.size() + m.after.size();
    if (m.newer.has_value()) bytes += SizeOf(m.newer->value);
    for (const ElementsReply::Entry& entry : m.entries) bytes += kItemBytes + SizeOf(entry.value);
    for (const StorageEngine::Change& change : m.changes) {
      bytes += kItemBytes + change.name.size();
      if (change.value.has_value()) bytes += change.value->size();
    }
    return bytes;
  }
  uint64_t operator()(const RejoinQuery&) const { return 0; }
  uint64_t operator()(const RejoinReply&) const { return 0; }
  uint64_t operator()(const CompareQuery& m) const {
    return m.object.size() + m.after.size() + m.upto.size();
  }
  uint64_t operator()(const CompareReply&) const { return 0; }
  uint64_t operator()(const Heartbeat&) const { return 0; }
  uint64_t operator()(const VersionDigestReply& m) const {
    return m.upto.size() + (*this)(m.chosen_votes);
  }
  uint64_t operator()(const ForwardQuery& m) const {
    return m.request.object.size() + BytesOf(m.request);
  }
  uint64_t operator()(const WaiterNotice& m) const {
    return m.object.size() + 20 * m.waiters.size();
  }
  uint64_t operator()(const MembersNotice& m) const { return Encode(m.configuration).size(); }
  uint64_t operator()(const ForwardReply& m) const {
    if (m.piece.has_value()) return m.piece->bytes.size();
    return model::EncodeReplies(m.result.replies).size();
  }
};

}  // namespace

uint64_t WireSize(const Message& message) {
  return kFrameBytes + std::visit(BodySize(), message.body);
}

void SpendOnMessage(const Message& message) {
  Spend(kMessageCost);
  Spend(kByteCost, WireSize(message));
}

}  // namespace paxosstore::sim
