#include "core/paxoslog/request_window.h"

#include <algorithm>
#include <utility>

#include "core/base/check.h"
#include "core/base/codec.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/sometimes.h"
#include "core/base/threshold.h"

namespace paxosstore {
namespace {

constexpr auto kSmallAnswerBytes = THRESHOLD(kSmallAnswerBytes, size_t{1} << 10);
// What an answer that is not small may add to all later entries together, and to its own.
constexpr auto kCarriedBytesMax = THRESHOLD(kCarriedAnswerBytes, size_t{256} << 10);
constexpr auto kAnswerBytesMax = THRESHOLD(kRememberedAnswerBytes, size_t{4} << 20);

// A window with tokens begins with this overlong varint, which older formats never contain.
constexpr std::string_view kWithTokens("\x80\x00", 2);

// The encoding does not say how many there are, and counting is cheaper than growing the vector.
size_t CountClientSlots(Decoder in, bool with_tokens) {
  size_t slots = 0;
  for (; in.ok() && !in.rest().empty(); ++slots) {
    for (int number = 0; number < (with_tokens ? 4 : 3); ++number) in.Varint();
    in.Bytes();
  }
  return slots;
}

}  // namespace

uint64_t RequestWindow::TokenBound() const {
  uint64_t bound = token_floor_;
  for (const ClientSlot& slot : clients_) bound = std::max(bound, slot.token);
  return bound;
}

const RequestWindow::ClientSlot* RequestWindow::FindClient(ClientId client) const {
  for (const ClientSlot& slot : clients_) {
    if (slot.client == client) return &slot;
  }
  return nullptr;
}

bool RequestWindow::Covers(ClientId client, uint64_t sequence, EntryId entry) const {
  const ClientSlot* slot = FindClient(client);
  return entry <= floor_ || (slot != nullptr && slot->sequence >= sequence);
}

const ProposalId* RequestWindow::FindProposer(NodeId node) const {
  for (const ProposalId& id : proposers_) {
    if (id.proposer == node) return &id;
  }
  return nullptr;
}

void RequestWindow::RememberClient(ClientSlot slot, size_t slots_max) {
  CHECK(slots_max > 0);
  std::erase_if(clients_, [&](const ClientSlot& old) {
    if (old.client != slot.client) return false;
    CHECK_LT(old.sequence, slot.sequence);  // it would act twice, or out of its order
    // From now on only the new slot keeps the old request from acting again.
    slot.token = std::max(slot.token, old.token);
    return true;
  });
  clients_.push_back(std::move(slot));
  while (CROSSES(kRememberedRequests, clients_.size() > slots_max)) {
    SOMETIMES(kWindowEvicted);
    STEP(Forget(clients_.front()), kFloorNotRaised);
    DECISION(
        CurrentObject(),
        "forgets request {} of client {} (entry {}, token {}); the floor is entry {}, token {}",
        clients_.front().sequence, clients_.front().client, clients_.front().entry,
        clients_.front().token, floor_, token_floor_);
    CHECK_LE(clients_.front().entry, floor_);
    clients_.erase(clients_.begin());
  }
}

void RequestWindow::EvictLargeAnswers(EntryId entry) {
  std::erase_if(clients_, [&](const ClientSlot& slot) {
    const size_t bytes = slot.answer.size();
    if (bytes <= kSmallAnswerBytes) return false;
    const uint64_t age = entry.value() - slot.entry.value();
    if (bytes <= kAnswerBytesMax && !CROSSES(kCarriedAnswerBytes, age > kCarriedBytesMax / bytes))
      return false;
    Forget(slot);
    DECISION(CurrentObject(), "forgets the answer of {} bytes to client {}; the floor is entry {}",
             bytes, slot.client, floor_);
    return true;
  });
}

void RequestWindow::Forget(const ClientSlot& slot) {
  floor_ = std::max(floor_, slot.entry);
  STEP(token_floor_ = std::max(token_floor_, slot.token), kTokenFloorNotRaised);
}

void RequestWindow::RememberProposal(ProposalId id) {
  auto place =
      std::lower_bound(proposers_.begin(), proposers_.end(), id.proposer,
                       [](const ProposalId& slot, NodeId node) { return slot.proposer < node; });
  if (place != proposers_.end() && place->proposer == id.proposer) {
    *place = id;
  } else {
    proposers_.insert(place, id);
  }
}

void RequestWindow::Absorb(const RequestWindow& other) {
  floor_ = std::max(floor_, other.floor_);
  token_floor_ = std::max(token_floor_, other.token_floor_);
  for (const ClientSlot& slot : other.clients_) Forget(slot);
  for (const ProposalId& id : other.proposers_) {
    const ProposalId* const own = FindProposer(id.proposer);
    if (own == nullptr || *own < id) RememberProposal(id);
  }
}

// Each token is written as its distance below the largest one, which needs fewer bytes.
void RequestWindow::Encode(std::string* out) const {
  size_t bytes_max = kWithTokens.size() + (4 + 3 * proposers_.size()) * kVarintBytesMax;
  for (const ClientSlot& slot : clients_) bytes_max += 5 * kVarintBytesMax + slot.answer.size();
  out->clear();
  Encoder encoder(out, bytes_max);
  const uint64_t bound = TokenBound();
  if (bound > 0) {
    encoder.Raw(kWithTokens);
    encoder.Varint(bound);
    encoder.Varint(bound - token_floor_);
  }
  encoder.Varint(floor_.value());
  encoder.Varint(proposers_.size());
  for (const ProposalId& id : proposers_) {
    encoder.Varint(id.proposer.value());
    encoder.Varint(id.incarnation.value());
    encoder.Varint(id.number);
  }
  for (const ClientSlot& slot : clients_) {
    encoder.Varint(MUTATE(kWindowFieldsSwapped, slot.client.value(), slot.sequence));
    encoder.Varint(MUTATE(kWindowFieldsSwapped, slot.sequence, slot.client.value()));
    encoder.Varint(slot.entry.value());
    if (bound > 0) encoder.Varint(bound - slot.token);
    encoder.Bytes(slot.answer);
  }
}

std::string RequestWindow::Encode() const {
  std::string out;
  Encode(&out);
  return out;
}

uint32_t RequestWindow::DataFormatOf(std::string_view bytes) {
  return bytes.starts_with(kWithTokens) ? kDataFormatOfTokens : 0;
}

absl::StatusOr<RequestWindow> RequestWindow::Decode(std::string_view bytes) {
  RequestWindow window;
  if (window.Parse(bytes)) return window;
  return absl::InvalidArgumentError("request window: malformed encoding");
}

bool RequestWindow::Parse(std::string_view bytes) {
  floor_ = EntryId();
  token_floor_ = 0;
  clients_.clear();
  proposers_.clear();
  if (bytes.empty()) return true;
  const bool with_tokens = bytes.starts_with(kWithTokens);
  Decoder in(bytes.substr(with_tokens ? kWithTokens.size() : 0));
  const uint64_t bound = with_tokens ? in.Varint() : 0;
  // A distance above the bound wraps around to a token above it, which the last check refuses.
  const auto read_token = [&]() -> uint64_t { return with_tokens ? bound - in.Varint() : 0; };
  token_floor_ = read_token();
  floor_ = EntryId(in.Varint());
  const uint64_t proposers = in.Varint();
  proposers_.reserve(std::min<uint64_t>(proposers, in.rest().size()));
  for (uint64_t i = 0; i < proposers && in.ok(); ++i) {
    ProposalId id;
    const uint64_t proposer = in.Varint();
    id.proposer = NodeId(static_cast<uint32_t>(proposer));
    id.incarnation = Incarnation(in.Varint());
    id.number = in.Varint();
    const bool in_order = proposers_.empty() || proposers_.back().proposer < id.proposer;
    if (proposer > UINT32_MAX || !in_order) return false;
    proposers_.push_back(id);
  }
  if (clients_.capacity() == 0) clients_.reserve(CountClientSlots(in, with_tokens));
  while (in.ok() && !in.rest().empty()) {
    ClientSlot slot;
    slot.client = ClientId(in.Varint());
    slot.sequence = in.Varint();
    if (PLANTED_BUG(kWindowFieldsSwapped)) {
      slot.client = ClientId(std::exchange(slot.sequence, slot.client.value()));
    }
    slot.entry = EntryId(in.Varint());
    slot.token = read_token();
    slot.answer = in.Bytes();
    if (!clients_.empty() && clients_.back().entry > slot.entry) return false;
    clients_.push_back(std::move(slot));
  }
  return in.Finished() && TokenBound() == bound && with_tokens == (bound > 0);
}

}  // namespace paxosstore
