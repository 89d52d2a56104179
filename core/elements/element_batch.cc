#include "core/elements/element_batch.h"

#include <algorithm>
#include <utility>

#include "core/base/codec.h"
#include "core/base/cost.h"
#include "core/base/slices.h"

// An ElementBatch is encoded as follows:
//   varint  format, 1
//   varint  1 if all elements are deleted first, else 0
//   varint  number of operations, then for each:
//     varint          kind
//     varint + bytes  name
//     varint + bytes  value (kPut) or end of the range (kDeleteRange); nothing for kDelete

namespace paxosstore {
namespace {

constexpr uint64_t kFormat = 1;
constexpr uint64_t kOpsReservedMax = 64;

absl::Status Malformed() { return absl::InvalidArgumentError("element batch: malformed encoding"); }

bool DecodeOp(Decoder& in, ElementOp& op) {
  const uint64_t kind = in.Varint();
  if (kind > static_cast<uint64_t>(ElementOp::Kind::kDeleteRange)) return false;
  op.kind = static_cast<ElementOp::Kind>(kind);
  op.name = in.Bytes();
  if (op.kind != ElementOp::Kind::kDelete) op.value = in.Bytes();
  const bool may_be_nameless = op.kind == ElementOp::Kind::kDeleteRange;
  return in.ok() && (may_be_nameless || !op.name.empty());
}

}  // namespace

uint64_t BytesOf(const ElementBatch& batch) {
  uint64_t bytes = 0;
  for (const ElementOp& op : batch.ops) bytes += op.name.size() + op.value.size();
  return bytes;
}

void SpendOnCopy(size_t bytes) {
  Spend(kElementCopyCost + kByteCost * static_cast<int64_t>(bytes / 4));
  KeepWorking();
}

uint64_t CountOps(std::string_view encoded) {
  // The two varints before the count have one byte each.
  return encoded.size() > 2 ? Decoder(encoded.substr(2)).Varint() : 0;
}

std::string Encode(const ElementBatch& batch) {
  std::string out;
  if (batch.empty()) return out;
  PutVarint(out, kFormat);
  PutVarint(out, batch.clear ? 1 : 0);
  PutVarint(out, batch.ops.size());
  for (const ElementOp& op : batch.ops) {
    SpendOnCopy(op.name.size() + op.value.size());
    PutVarint(out, static_cast<uint64_t>(op.kind));
    PutBytes(out, op.name);
    if (op.kind != ElementOp::Kind::kDelete) PutBytes(out, op.value);
  }
  return out;
}

uint64_t BytesOfDeletions(std::string_view bytes) {
  Decoder in(bytes);
  if (in.Varint() != kFormat || in.Varint() > 1) return 0;
  uint64_t deletions = 0;
  ElementOp op;
  for (uint64_t left = in.Varint(); left > 0; --left) {
    const size_t before = in.rest().size();
    if (!DecodeOp(in, op)) break;
    if (op.kind != ElementOp::Kind::kPut) deletions += before - in.rest().size();
  }
  return deletions;
}

absl::StatusOr<ElementBatch> DecodeElementBatch(std::string_view bytes) {
  ElementBatch batch;
  if (bytes.empty()) return batch;
  Decoder in(bytes);
  if (in.Varint() != kFormat) return Malformed();
  const uint64_t clear = in.Varint();
  const uint64_t count = in.Varint();
  if (clear > 1) return Malformed();
  batch.clear = clear == 1;
  // The count is not trusted, so reserve only a bounded amount of memory for it.
  batch.ops.reserve(std::min(count, kOpsReservedMax));
  for (uint64_t i = 0; i < count; ++i) {
    ElementOp op;
    if (!DecodeOp(in, op)) return Malformed();
    SpendOnCopy(op.name.size() + op.value.size());
    batch.ops.push_back(std::move(op));
  }
  if (!in.Finished() || batch.empty()) return Malformed();
  return batch;
}

}  // namespace paxosstore
