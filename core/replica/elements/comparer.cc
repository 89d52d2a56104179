#include "core/replica/elements/comparer.h"

#include <memory>
#include <utility>

#include "core/base/buggify.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"
#include "core/replica/elements/element_digest.h"

namespace paxosstore {
namespace {

// Comparer::Read stops after this many pieces. Equal elements need about the same number of pieces
// in any engine, so a range that needs more differs anyway.
constexpr int kPiecesMax = 4;
// One step skips at most this many objects without elements.
constexpr auto kWithoutElementsMax = THRESHOLD(kComparerSkips, 1024);

}  // namespace

void Comparer::CompareSome() {
  piece_.round = 0;  // Late replies about the previous piece are ignored.
  if (PLANTED_BUG(kElementsNotCompared) || (piece_.upto.empty() && !NextObject())) return;
  const std::string after = std::exchange(piece_.upto, {});
  Object* object = objects_->Get(piece_.object);
  if (object == nullptr || applier_->BringUp(*object) != Applier::Level::kCurrent) return;
  const StorageEngine& engine = *core_->seam.engine;
  piece_.entry = engine.Applied(object->name);
  if (piece_.entry == EntryId()) return;
  const size_t bytes_max = BUGGIFY(kTinyPieces) ? 1 : core_->options.compare_bytes;
  absl::StatusOr<StorageEngine::Changes> read =
      engine.ReadChanges(object->name, EntryId(), after, bytes_max);
  if (!read.ok()) return copier_->Replace(*object, read.status());
  if (!read->finished) piece_.upto = read->changes.back().name;
  piece_.digest = DigestOf(read->changes);
  piece_.told.fill(std::nullopt);
  piece_.round = core_->NextRound();
  members_->SendToOthers(object->log().group(),
                         std::make_shared<const Message>(CompareQuery{
                             object->name, piece_.round, piece_.entry, after, piece_.upto}));
}

// Advances to the next object with elements. Returns false if none is among the next few objects,
// or if the round has ended.
bool Comparer::NextObject() {
  for (int passed = 0; passed < kWithoutElementsMax; ++passed) {
    const std::optional<std::string_view> name = round_.Next(*core_->seam.store);
    if (!name.has_value()) break;
    if (core_->seam.engine->Applied(*name) == EntryId()) continue;
    piece_.object = *name;
    return true;
  }
  return false;
}

void Comparer::Receive(NodeId from, const CompareQuery& query) {
  Object* object = objects_->Get(query.object);
  if (object == nullptr || applier_->BringUp(*object) != Applier::Level::kCurrent) return;
  const EntryId applied = core_->seam.engine->Applied(object->name);
  if (applied == EntryId() || applied != query.entry) return;
  const auto elements = Read(*object, query.after, query.upto);
  if (!elements.has_value()) return;
  members_->Send(from,
                 std::make_shared<const Message>(CompareReply{query.round, DigestOf(*elements)}));
}

// Returns the elements after `after`, up to and including `upto`, or nullopt if they cannot be
// read.
std::optional<std::vector<StorageEngine::Change>> Comparer::Read(Object& object,
                                                                 const std::string& after,
                                                                 const std::string& upto) {
  std::vector<StorageEngine::Change> elements;
  for (int pieces = 0; pieces < kPiecesMax; ++pieces) {
    absl::StatusOr<StorageEngine::Changes> piece = core_->seam.engine->ReadChanges(
        object.name, EntryId(), elements.empty() ? after : elements.back().name,
        core_->options.compare_bytes);
    if (!piece.ok()) {
      copier_->Replace(object, piece.status());
      return std::nullopt;
    }
    for (StorageEngine::Change& element : piece->changes) {
      if (!upto.empty() && element.name > upto) return elements;
      elements.push_back(std::move(element));
    }
    if (piece->finished) break;
  }
  return elements;
}

void Comparer::Receive(NodeId from, const CompareReply& reply) {
  if (piece_.round == 0 || piece_.round != reply.round) return;
  if (!members_->groups.Share(from, piece_.object)) return;
  const Group& group = *members_->groups.Of(piece_.object);
  if (reply.digest == piece_.digest) {
    SOMETIMES(kElementsCompared);
    return;
  }
  DECISION(piece_.object,
           "finds that its elements of entry {} have digest {}, and those of node {} have {}",
           piece_.entry, piece_.digest, from, reply.digest);
  piece_.told[group.IndexOf(from)] = reply.digest;
  const auto agrees = [&](ReplicaIndex i) { return piece_.told[i] == reply.digest; };
  if (!group.IsQuorum(group.Where(agrees))) return;
  piece_.round = 0;
  if (core_->seam.observer != nullptr) {
    core_->seam.observer->OnElementsDiffer(piece_.object, piece_.entry);
  }
  Object* object = objects_->Get(piece_.object);
  if (object == nullptr) return;
  copier_->Replace(
      *object, absl::DataLossError("the elements differ from those of a majority of the replicas"));
}

}  // namespace paxosstore
