#include "net/node/declaration_agreement.h"

#include <spdlog/logger.h>

#include <algorithm>
#include <iterator>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "absl/status/status.h"
#include "absl/strings/escaping.h"
#include "core/base/check.h"
#include "core/base/crc32c.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/threshold.h"
#include "core/cluster/declared_objects.h"
#include "core/cluster/members_object.h"
#include "core/runtime/files.h"
#include "core/runtime/runtime.h"
#include "net/node/data_identity.h"
#include "net/server/backend.h"
#include "net/server/backend_snapshot.h"
#include "net/server/server_command.h"
#include "net/server/submit_all.h"

namespace paxosstore {
namespace {

// The checks that precede a change of the cluster's declared objects. Each function calls `done`
// once, possibly inside the call. `backend` must stay alive until then.

// Objects are listed in the order of their names, so the search reads only those with a new prefix.
struct MovingKeySearch : std::enable_shared_from_this<MovingKeySearch> {
  static constexpr auto kObjectsOfPage = THRESHOLD(kDeclarationObjects, uint32_t{64});
  static constexpr size_t kShownBytesMax = 200;

  // The names with `prefix` that follow `after` in `shard`.
  struct Range {
    uint32_t shard;
    std::string prefix, after;
  };

  void Continue() {
    if (!objects.empty()) return ReadObject();
    if (ranges.empty()) return std::move(done)(absl::OkStatus());
    backend->ListObjects(ranges.back().shard, ranges.back().after, kObjectsOfPage,
                         [self = shared_from_this()](ObjectPage page) { self->OnPage(page); });
  }

  void OnPage(const ObjectPage& page) {
    if (!page.refused.empty()) return std::move(done)(absl::UnavailableError(page.refused));
    Range& range = ranges.back();
    for (const std::string& object : page.objects) {
      if (object.starts_with(range.prefix) && !IsDeclaredObject(object) &&
          !PLANTED_BUG(kExistingKeysRehomed))
        objects.push_back(object);
    }
    DECISION(kWholeNode, "searches {} of the objects {} for keys with prefix {}", objects.size(),
             page.objects, range.prefix);
    range.after = page.upto;
    if (!CROSSES(kDeclarationObjects, !page.finished) || !page.upto.starts_with(range.prefix))
      ranges.pop_back();
    Continue();
  }

  void ReadObject() {
    Request request;
    request.object = objects.back();
    request.commands.push_back(model::ListKeys(request.object, "", 1));
    backend->Submit(std::move(request),
                    [self = shared_from_this()](Result result) { self->OnKeys(result); });
  }

  void OnKeys(const Result& result) {
    if (result.outcome != Outcome::kOk)
      return std::move(done)(absl::UnavailableError(result.reason));
    const std::vector<model::Reply>& items = result.replies.at(0).items;
    // A name without a type means that the read has only removed expired keys, and is repeated.
    if (items.empty()) objects.pop_back();
    if (items.size() < 2) return Continue();
    std::move(done)(absl::FailedPreconditionError(
        "the key \"" + absl::CEscape(items[0].text.substr(0, kShownBytesMax)) + "\" of database " +
        std::to_string(DatabaseOfObject(objects.back())) +
        " exists, and could no longer be found"));
  }

  net::Backend* backend = nullptr;
  std::vector<Range> ranges;         // the names that remain to be listed
  std::vector<std::string> objects;  // the objects that remain to be read
  absl::AnyInvocable<void(absl::Status) &&> done;
};

// Returns a request for the valid command `words` on an internal object.
Request InternalRequest(std::string_view object, std::vector<std::string> words) {
  Request request;
  request.object = object;
  request.commands.push_back(std::get<model::Command>(model::ParseCommand(std::move(words))));
  return request;
}

// Searches for a key whose object under the declarations `from` does not exist under `to`. The
// search covers all writes that were acknowledged before it began. Its result is OK if there is no
// such key, FailedPrecondition with the name of one, or Unavailable.
void CheckNoKeyMoves(net::Backend& backend, const DeclaredObjects& from, const DeclaredObjects& to,
                     uint32_t data_format, absl::AnyInvocable<void(absl::Status) &&> done) {
  const auto search = std::make_shared<MovingKeySearch>();
  search->backend = &backend;
  search->done = std::move(done);
  for (const std::string& object : from.names()) {
    const bool stays = DatabaseOfObject(object) != 0 && data_format >= kDataFormatOfAllDatabases;
    if (!to.Uses(object) && !stays) search->objects.push_back(object);
  }
  for (const std::string& object : to.names()) {
    if (from.Uses(object) || !object.starts_with(kPrefixMarker)) continue;
    const std::string prefix = object.substr(kPrefixMarker.size());
    search->objects.push_back(prefix);  // The listings begin after this name.
    for (uint32_t shard = 0; shard < backend.shards(); ++shard)
      search->ranges.push_back({shard, prefix, prefix});
  }
  search->Continue();
}

// Confirms by a linearizable read that this node knows the newest members of each shard, and that
// all of them are among `nodes`.
void ConfirmMembersAmong(net::Backend& backend, const Placement& placement, std::set<NodeId> nodes,
                         absl::AnyInvocable<void(bool) &&> done) {
  std::vector<Request> reads;
  for (uint32_t shard = 0; shard < placement.shards(); ++shard)
    reads.push_back(
        InternalRequest(MembersObjectOf(placement, ShardId(shard)), {"GET", "members"}));
  backend.Memberships([&backend, reads = std::move(reads), nodes = std::move(nodes),
                       done = std::move(done)](std::vector<Membership> known) mutable {
    auto compare = [known, nodes, done = std::move(done), open = known.size(), confirmed = true](
                       size_t shard, Result result) mutable {
      const Configuration& members = known[shard].configuration;
      confirmed = confirmed && result.outcome == Outcome::kOk &&
                  result.replies.at(0).text == (members.changed() ? Encode(members) : "") &&
                  std::ranges::includes(nodes, members.Nodes());
      if (--open == 0) std::move(done)(confirmed);
    };
    net::SubmitAll(backend, std::move(reads), std::move(compare));
  });
}

// The delays between reads of the record, while this node waits for others and while it does not.
constexpr ExponentialBackoff kReadsWhileWaiting{Milliseconds(4), Milliseconds(100)};
constexpr Duration kReadRecordEvery = Seconds(1);
// The search for a key that prevents a declaration is repeated after a pause. The pause grows with
// the duration of the search, so that a slow search cannot keep the node busy.
constexpr Duration kSearchKeysEvery = Seconds(1);
constexpr int64_t kPausePerSearch = 4;
// A change is cancelled if some member has not paused after this time.
constexpr auto kAllPauseWithin = THRESHOLD(kDeclarationPause, Seconds(5));
constexpr Duration kAwaitAgreementMax = Seconds(1);

uint64_t MoveIdIn(const DeclarationRecord& record) {
  return record.move.has_value() ? record.move->id : 0;
}

// Returns the prefixes that `a` declares and `b` does not.
DeclaredObjects PrefixesOnlyIn(const DeclaredObjects& a, const DeclaredObjects& b) {
  DeclaredObjects only;
  for (const std::string& object : a.names()) {
    if (DatabaseOfObject(object) == 0 && !b.Uses(object)) only.Add(object).IgnoreError();
  }
  return only;
}

uint32_t ChecksumOfFile(const NodeConfig& config) {
  return Crc32c(ToString(config.single_objects));
}

}  // namespace

DeclarationAgreement::DeclarationAgreement(System* system, const NodeConfig* config,
                                           std::shared_ptr<spdlog::logger> log)
    : system_(system),
      config_(config),
      log_(std::move(log)),
      gates_(config->shards, ObjectGate(&use_)) {
  if (config->single_objects.empty()) return;
  use_.announced = DeclarationUse::kRequested;
  use_.reads_record = true;
}

// ClaimDataDirectory has synced the directory, so a marker that exists is durable.
absl::Status DeclarationAgreement::Prepare() {
  const absl::Status found =
      system_->files().Stat(config_->data_dir + "/" + kDeclaresFile).status();
  has_marker_ = found.ok();
  if (has_marker_) use_.Learn(DeclarationUse::kBegun);
  return absl::IsNotFound(found) ? absl::OkStatus() : found;
}

void DeclarationAgreement::Start(Context context) {
  context_ = std::move(context);
  pace_.started = Now();
  Poll();
}

void DeclarationAgreement::Poll() {
  if (context_.backend == nullptr || pace_.is_busy || !LacksRecord()) return;
  context_.executor->Cancel(pace_.timer);
  Report();
  Read();
}

bool DeclarationAgreement::IsWorthWaitingFor() const {
  const bool is_open =
      LacksRecord() || (config_->single_objects != record_.agreed && refusal_.empty());
  return is_open && Now() - pace_.started < kAwaitAgreementMax;
}

void DeclarationAgreement::Read() {
  if (!context_.backend->QuorumReachable(kDeclarationsObject)) return ReadLater();
  pace_.is_busy = true;
  context_.backend->Submit(InternalRequest(kDeclarationsObject, {"GET", "record"}),
                           [this, joins = use_.joins.load()](Result result) {
                             if (result.outcome != Outcome::kOk) return ReadLater();
                             const std::string& bytes = result.replies.at(0).text;
                             if (bytes.empty()) return OnRecord({}, joins);
                             const std::optional<DeclarationRecord> record =
                                 DecodeDeclarationRecord(bytes);
                             CHECK(record.has_value());
                             OnRecord(*record, joins);
                           });
}

void DeclarationAgreement::ReadLater() {
  Report();
  const bool waits = LacksRecord() || record_.next.has_value() || record_.move.has_value() ||
                     (config_->single_objects != record_.agreed && refusal_.empty());
  pace_.is_busy = false;
  pace_.delay = kReadsWhileWaiting.After(pace_.delay);
  pace_.timer =
      context_.executor->After(waits ? pace_.delay : kReadRecordEvery, [this] { Read(); });
}

void DeclarationAgreement::OnRecord(const DeclarationRecord& record, uint64_t joins) {
  if (record == record_ && read_at_joins_ == joins) return TakeNextStep();
  DECISION(kWholeNode, "reads the declarations {} in revision {} (a change is in progress: {})",
           ToString(record.agreed), record.revision, record.next.has_value());
  pace_.delay = {};
  if (record.agreed != record_.agreed) refusal_.clear();
  if (MoveIdIn(record) != MoveIdIn(record_)) {
    mover_ = nullptr;
    pace_.change_seen.reset();
  }
  record_ = record;
  const auto open = std::make_shared<size_t>(gates_.size());
  for (uint32_t shard = 0; shard < gates_.size(); ++shard) {
    const auto follow = [its = &gates_[shard], record, joins](Router&) {
      its->Follow(record, joins);
      return model::Reply::Ok();
    };
    context_.backend->TakeStep(shard, follow, [this, open, joins](model::Reply) {
      if (--*open > 0) return;
      read_at_joins_ = joins;
      TakeNextStep();
    });
  }
}

void DeclarationAgreement::TakeNextStep() {
  if (!record_.agreed.empty() || record_.next.has_value() || record_.move.has_value())
    use_.Learn(DeclarationUse::kBegun);
  if (use_.announced == DeclarationUse::kBegun && !has_marker_)
    has_marker_ = ReplaceFile(system_->files(), config_->data_dir + "/" + kDeclaresFile, "").ok();
  Report();
  if (own_move_.has_value() && *own_move_ != MoveIdIn(record_)) {
    own_move_.reset();
    CloseMoveRequest(record_.agreed == config_->single_objects
                         ? ""
                         : "the move was cancelled; the logs of the members say why");
  }
  if (record_.next.has_value()) return IsMember() ? ContinueChange() : ReadLater();
  pace_.change_seen.reset();
  if (record_.move.has_value()) return IsMember() ? ContinueCleanup() : ReadLater();
  if (context_.server->key_move().Lock()->is_open) return BeginMove();
  if (config_->single_objects == record_.agreed) {
    DeclarationRecord withdrawn = record_;
    return withdrawn.requests.erase(config_->self) > 0 ? Write(std::move(withdrawn)) : ReadLater();
  }
  if (Now() < pace_.next_search) return RequestChange();
  // This first search keeps a mistaken file from pausing keys that are in use.
  CheckNoKeyMoves(*context_.backend, record_.agreed, config_->single_objects, use_.data_format,
                  [this, began = Now()](absl::Status verdict) {
                    NoteSearch(verdict, began);
                    absl::IsUnavailable(verdict) ? ReadLater() : RequestChange();
                  });
}

void DeclarationAgreement::NoteSearch(const absl::Status& verdict, Instant began) {
  if (absl::IsUnavailable(verdict)) return;
  pace_.next_search = Now() + std::max(kSearchKeysEvery, (Now() - began) * kPausePerSearch);
  if (!verdict.ok() && refusal_.empty()) {
    log_->error(
        "{}: single_objects {} is refused: {}. This node serves by the cluster's single_objects "
        "{}. "
        "Correct the file, or delete all such keys. To keep them under a new prefix, run `paxosctl "
        "move-keys`",
        config_->file, ToString(config_->single_objects), std::string(verdict.message()),
        ToString(record_.agreed));
  }
  refusal_ = std::string(verdict.message());
}

std::set<NodeId> DeclarationAgreement::Awaited() const {
  std::set<NodeId> awaited = context_.unready();
  const uint32_t checksum = ChecksumOfFile(*config_);
  for (const NodeId node : context_.book->Members()) {
    const auto request = record_.requests.find(node);
    if (request == record_.requests.end() || request->second != checksum) awaited.insert(node);
  }
  return awaited;
}

void DeclarationAgreement::RequestChange() {
  if (!refusal_.empty() || !IsMember()) return ReadLater();
  DeclarationRecord record = record_;
  record.requests[config_->self] = ChecksumOfFile(*config_);
  if (Awaited().empty()) record.next = config_->single_objects;
  record == record_ ? ReadLater() : Write(std::move(record));
}

void DeclarationAgreement::ContinueChange() {
  if (*record_.next != config_->single_objects)
    return EndChange(absl::AbortedError("this node's file differs"));
  if (!pace_.change_seen.has_value()) pace_.change_seen = Now();
  if (!record_.paused.contains(config_->self) && has_marker_ && context_.unready().empty())
    return EnterPause();
  if (record_.move.has_value()) return ContinueCopy();
  const auto wait = [this] {
    if (Now() - *pace_.change_seen < kAllPauseWithin) return ReadLater();
    EndChange(absl::UnavailableError("not all members have answered"));
  };
  if (!std::ranges::includes(record_.paused, context_.book->Members())) return wait();
  ConfirmMembersAmong(
      *context_.backend, *context_.placement, record_.paused, [this, wait](bool confirmed) {
        if (!confirmed) return wait();
        CheckNoKeyMoves(*context_.backend, record_.agreed, *record_.next, use_.data_format,
                        [this, wait, began = Now()](absl::Status verdict) {
                          NoteSearch(verdict, began);
                          absl::IsUnavailable(verdict) ? wait() : EndChange(verdict);
                        });
      });
}

void DeclarationAgreement::EnterPause() {
  context_.backend->Snapshot([this](const net::BackendSnapshot& held) {
    // The members of a new cluster store nothing but the record, so no request has taken effect.
    const bool is_new = context_.is_first_start && held.shards.stored_objects <= 1;
    context_.backend->Token([this, is_new](uint64_t now) {
      DeclarationRecord record = record_;
      record.paused.insert(config_->self);
      std::vector<std::string> changed;
      if (!is_new && use_.data_format >= kDataFormatOfTokenFloors)
        std::ranges::set_symmetric_difference(record.agreed.names(), record.next->names(),
                                              std::back_inserter(changed));
      for (const std::string& object : changed) {
        if (DatabaseOfObject(object) != 0) continue;
        uint64_t& floor = record.token_floors[object];
        floor = std::max(floor, now + kTokenAheadMaxUs);
      }
      Write(std::move(record));
    });
  });
}

void DeclarationAgreement::EndChange(const absl::Status& verdict) {
  DECISION(kWholeNode, "ends the change to the declarations {}: {}", ToString(*record_.next),
           verdict);
  DeclarationRecord record;
  record.agreed = verdict.ok() ? *record_.next : record_.agreed;
  record.token_floors = record_.token_floors;
  record.committed_moves = record_.committed_moves;
  record.move = record_.move;
  if (record.move.has_value()) {
    record.move->id = DrawId();
    if (verdict.ok()) {
      ++record.committed_moves;
    } else {
      log_->warn("single_objects: cancels the key move: {}", std::string(verdict.message()));
      if (own_move_.has_value())
        context_.server->key_move().Lock()->failure = std::string(verdict.message());
    }
  }
  Write(std::move(record));
}

void DeclarationAgreement::BeginMove() {
  const DeclaredObjects& requested = config_->single_objects;
  const DeclaredObjects targets = PrefixesOnlyIn(requested, record_.agreed);
  if (!PrefixesOnlyIn(record_.agreed, requested).empty()) {
    CloseMoveRequest("the files remove or change a prefix; keys move only into added prefixes");
  } else if (!IsMember() || !context_.unready().empty() ||
             use_.data_format < kDataFormatOfKeyMoves) {
    CloseMoveRequest("a move needs all members to be up, and data format 15");
  } else if (targets.empty()) {
    CloseMoveRequest("");
  } else {
    own_move_ = DrawId();
    DeclarationRecord record = record_;
    record.next = requested;
    record.move = KeyMove{*own_move_, config_->self, targets};
    return Write(std::move(record));
  }
  ReadLater();
}

void DeclarationAgreement::ContinueCopy() {
  const NodeId mover = record_.move->mover;
  if (mover == config_->self && !own_move_.has_value())
    return EndChange(absl::AbortedError("this node was interrupted"));
  if (mover_ != nullptr) {
    context_.server->key_move().Lock()->copied_objects = mover_->visited_objects();
    return mover_->result().has_value() ? EndChange(*mover_->result()) : ReadLater();
  }
  const std::set<NodeId> members = context_.book->Members();
  if (mover != config_->self && members.contains(mover) && !context_.unready().contains(mover))
    pace_.change_seen = Now();
  // The members do not expect a move, so they learn of it only at their next periodic read.
  if (Now() - *pace_.change_seen >= kReadRecordEvery + kAllPauseWithin.value())
    return EndChange(absl::UnavailableError("not all members have answered"));
  mover == config_->self ? StartMover() : ReadLater();
}

// It is safe for several members to delete the unused copies of keys at once. To save work, only
// the member with the lowest id among those that are up begins to do so.
void DeclarationAgreement::ContinueCleanup() {
  DeclarationRecord record = record_;
  if (has_marker_ && record.paused.insert(config_->self).second) return Write(std::move(record));
  if (mover_ == nullptr) {
    std::set<NodeId> up = context_.book->Members();
    for (const NodeId node : context_.unready()) up.erase(node);
    return up.empty() || *up.begin() != config_->self ? ReadLater() : StartMover();
  }
  if (!mover_->result().has_value()) return ReadLater();
  if (!mover_->result()->ok()) {
    log_->warn("single_objects: repeats the cleanup after a key move: {}",
               std::string(mover_->result()->message()));
    mover_ = nullptr;
    return ReadLater();
  }
  record.move.reset();
  record.paused.clear();
  Write(std::move(record));
}

void DeclarationAgreement::StartMover() {
  if (!std::ranges::includes(record_.paused, context_.book->Members())) return ReadLater();
  ConfirmMembersAmong(
      *context_.backend, *context_.placement, record_.paused, [this](bool confirmed) {
        if (confirmed) {
          mover_ =
              std::make_shared<KeyMover>(KeyMover::Context{context_.executor, &system_->clock(),
                                                           context_.backend, ClientId(DrawId())},
                                         record_);
          log_->info("single_objects: this node {}",
                     record_.next.has_value() ? "copies the keys" : "deletes the unused copies");
          mover_->Start();
        }
        ReadLater();
      });
}

void DeclarationAgreement::CloseMoveRequest(const std::string& failure) {
  const auto request = context_.server->key_move().Lock();
  request->is_open = false;
  // If this node has cancelled the move, the request already has the exact reason.
  if (request->failure.empty() || failure.empty()) request->failure = failure;
}

uint64_t DeclarationAgreement::DrawId() const {
  return (system_->NewRandom()->Next(Draw::kClient) >> 2) + 1;
}

// Replaces the cluster's record of declarations by compare-and-set. A failure needs no handling,
// because the record is read again before the next step.
void DeclarationAgreement::Write(DeclarationRecord record) {
  record.revision = record_.revision + 1;
  std::vector<std::string> set = {"SET", "record", Encode(record),
                                  record_.revision == 0 ? "NX" : "IFEQ"};
  if (record_.revision != 0) set.push_back(Encode(record_));
  context_.backend->Submit(
      InternalRequest(kDeclarationsObject, std::move(set)),
      [this](Result result) { result.outcome == Outcome::kOk ? Read() : ReadLater(); });
}

void DeclarationAgreement::Report() {
  const DeclaredObjects& requested = config_->single_objects;
  net::DeclarationStatus status{record_.agreed, record_.agreed};
  status.requested = requested;
  status.committed_moves = record_.committed_moves;
  // Keys that this node wants to declare are sent to their future objects, which refuse them for
  // now. Otherwise the first client could prevent the declaration by creating such a key.
  const auto stays = [&](const std::string& object) {
    return DatabaseOfObject(object) != 0 || requested.Uses(object);
  };
  if (refusal_.empty() && !record_.move.has_value() &&
      std::ranges::all_of(record_.agreed.names(), stays))
    status.routing = requested;
  if (LacksRecord()) {
    status.state = "reading";
  } else if (record_.move.has_value()) {
    status.state = record_.next.has_value() ? "moving" : "cleaning";
  } else if (record_.next.has_value()) {
    status.state = "changing";
  } else if (!refusal_.empty()) {
    status.state = "refused";
  } else if (requested != record_.agreed) {
    const std::set<NodeId> awaited = Awaited();
    status.state = "waiting";
    status.awaited.assign(awaited.begin(), awaited.end());
  }
  if (status == reported_) return;
  log_->info("single_objects: {}{}; the cluster has {}", status.state,
             status.awaited.empty() ? "" : " for nodes " + net::NodesText(status.awaited),
             read_at_joins_.has_value() ? ToString(status.agreed) : "not answered yet");
  reported_ = status;
  context_.server->SetDeclarations(status);
}

}  // namespace paxosstore
