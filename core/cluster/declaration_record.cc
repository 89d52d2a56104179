#include "core/cluster/declaration_record.h"

#include "core/base/codec.h"

namespace paxosstore {
namespace {

void PutDeclared(std::string& out, const DeclaredObjects& declared) {
  PutVarint(out, declared.names().size());
  for (const std::string& name : declared.names()) PutBytes(out, name);
}

bool ReadDeclared(Decoder& in, DeclaredObjects& declared) {
  for (uint64_t left = in.Varint(); left > 0; --left) {
    if (!declared.Add(std::string(in.Bytes())).ok()) return false;
  }
  return true;
}

bool ReadKeyMoves(Decoder& in, DeclarationRecord& record) {
  record.committed_moves = in.Varint();
  if (in.rest().empty()) return true;
  KeyMove& move = record.move.emplace(KeyMove{in.Varint(), NodeId(in.Varint32()), {}});
  return ReadDeclared(in, move.targets);
}

}  // namespace

std::string Encode(const DeclarationRecord& record) {
  std::string out;
  PutVarint(out, record.revision);
  PutDeclared(out, record.agreed);
  PutVarint(out, record.next.has_value() ? 1 : 0);
  if (record.next.has_value()) PutDeclared(out, *record.next);
  PutVarint(out, record.requests.size());
  for (const auto& [node, checksum] : record.requests) {
    PutVarint(out, node.value());
    PutVarint(out, checksum);
  }
  PutVarint(out, record.paused.size());
  for (const NodeId node : record.paused) PutVarint(out, node.value());
  for (const auto& [object, floor] : record.token_floors) {
    PutBytes(out, object);
    PutVarint(out, floor);
  }
  if (record.committed_moves == 0 && !record.move.has_value()) return out;
  PutBytes(out, "");
  PutVarint(out, record.committed_moves);
  if (!record.move.has_value()) return out;
  PutVarint(out, record.move->id);
  PutVarint(out, record.move->mover.value());
  PutDeclared(out, record.move->targets);
  return out;
}

std::optional<DeclarationRecord> DecodeDeclarationRecord(std::string_view bytes) {
  Decoder in(bytes);
  DeclarationRecord record;
  record.revision = in.Varint();
  if (!ReadDeclared(in, record.agreed)) return std::nullopt;
  if (in.Varint() != 0 && !ReadDeclared(in, record.next.emplace())) return std::nullopt;
  for (uint64_t left = in.Varint(); left > 0 && in.ok(); --left) {
    const NodeId node(in.Varint32());
    record.requests[node] = in.Varint32();
  }
  for (uint64_t left = in.Varint(); left > 0 && in.ok(); --left)
    record.paused.emplace(in.Varint32());
  while (in.ok() && !in.rest().empty()) {
    const std::string object(in.Bytes());
    if (object.empty() && ReadKeyMoves(in, record)) break;
    if (!object.starts_with(kPrefixMarker)) return std::nullopt;
    record.token_floors[object] = in.Varint();
  }
  if (Encode(record) != bytes) return std::nullopt;
  return record;
}

}  // namespace paxosstore
