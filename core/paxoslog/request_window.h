// The recent requests of an object, which make a retry take effect at most once. The window is part
// of the replicated state: every value contains it. So it survives restarts, copies, and the loss
// of the entries that brought the requests.
//
// There are two kinds of slots. *Proposer* slots hold the newest chosen proposal of each replica.
// The log holds only two entries, so a replica may lose sight of its own proposal; here it finds
// out whether it took effect. There is one slot per replica, so the answer is exact. *Client* slots
// hold the newest request of each client with its answer. Their number is bounded. Evicting a slot
// raises `floor` to its entry and `token_floor` to its token. A request without a slot may take
// effect only if one of the two proves that it was never evicted (MayHaveForgotten).
//
// Tokens follow Liskov, Shrira and Wroclawski, "Efficient at-most-once messages based on
// synchronized clocks" (1991). Any number is safe as a token if all attempts carry the same one.
// Tokens are timestamps only so that new requests tend to be above the floor.
#ifndef PAXOSSTORE_CORE_PAXOSLOG_REQUEST_WINDOW_H_
#define PAXOSSTORE_CORE_PAXOSLOG_REQUEST_WINDOW_H_

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "core/base/ids.h"
#include "core/paxos/value.h"

namespace paxosstore {

// The first data format in which a window may contain tokens.
inline constexpr uint32_t kDataFormatOfTokens = 13;

class RequestWindow {
 public:
  struct ClientSlot {
    ClientId client;
    uint64_t sequence = 0;
    EntryId entry;       // the entry in which it took effect
    std::string answer;  // its replies, encoded by the layer above
    uint64_t token = 0;  // the largest of the client's requests in this slot; 0: they had none
    friend bool operator==(const ClientSlot&, const ClientSlot&) = default;
  };

  // Null if the client's requests are not remembered.
  const ClientSlot* FindClient(ClientId client) const;
  // The newest chosen proposal of `node` before the entry whose value contains this window.
  const ProposalId* FindProposer(NodeId node) const;
  // Whether a late attempt of the request, which took effect in `entry`, would not act again.
  bool Covers(ClientId client, uint64_t sequence, EntryId entry) const;
  // All remembered client requests, in ascending order of entries, then in the order of
  // remembering.
  const std::vector<ClientSlot>& clients() const { return clients_; }
  // The newest entry with a forgotten client request.
  EntryId floor() const { return floor_; }
  // The largest token of a forgotten client request.
  uint64_t token_floor() const { return token_floor_; }
  // The largest token of all requests, remembered or forgotten.
  uint64_t TokenBound() const;
  // Whether a request with this RequestId::since and RequestId::token may have been evicted.
  bool MayHaveForgotten(EntryId since, uint64_t token) const {
    return since < floor_ && token <= token_floor_;
  }

  // Replaces the client's slot. If there are more than `slots_max` slots (at least 1), the oldest
  // are evicted.
  void RememberClient(ClientSlot slot, size_t slots_max);
  // Every entry carries all answers again. So large ones are evicted early, the larger the sooner:
  // one of 10 kB after 26 entries, one of 1 MB after its own. `entry` is the one being made.
  void EvictLargeAnswers(EntryId entry);
  void RememberProposal(ProposalId id);
  // Makes this window stand in for `other`, whose object is to be removed. It then counts all
  // requests of `other` as forgotten, and has the later proposal of each replica.
  void Absorb(const RequestWindow& other);

  std::string Encode() const;
  // Replaces `*out` by the encoding of this window, reusing the string's memory.
  void Encode(std::string* out) const;
  // InvalidArgument if `bytes` is not exactly one encoded window. The empty string is the empty
  // window.
  static absl::StatusOr<RequestWindow> Decode(std::string_view bytes);
  // Replaces this window by the decoded `bytes`, reusing its memory. Returns false if `bytes` is
  // malformed; the content is then unspecified.
  [[nodiscard]] bool Parse(std::string_view bytes);
  // The data format that an encoded window needs; 0 if every format can hold it.
  static uint32_t DataFormatOf(std::string_view bytes);

  friend bool operator==(const RequestWindow&, const RequestWindow&) = default;

 private:
  void Forget(const ClientSlot& slot);

  EntryId floor_;
  uint64_t token_floor_ = 0;
  std::vector<ClientSlot> clients_;    // ascending by entry, then in the order of remembering
  std::vector<ProposalId> proposers_;  // ascending by node
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_PAXOSLOG_REQUEST_WINDOW_H_
