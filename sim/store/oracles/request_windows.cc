// A part of the oracle "exactly once". A request takes effect twice only if it is repeated just
// after its object has wrongly forgotten it. So this part checks what each chosen value remembers
// (core/paxoslog/request_window.h):
//
// 1. The floors never fall, and they cover every request that has left the window.
// 2. A value names the proposal that was chosen before it.
// 3. The window keeps to its limits on requests and on large answers.
#include <map>

#include "core/base/threshold.h"
#include "core/paxoslog/request_window.h"
#include "core/replica/context/shard_options.h"
#include "sim/store/oracles/observed_cluster.h"

namespace paxosstore::sim {
namespace {

class RequestWindows final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kShards;
  using Oracle::Oracle;

  void OnFirstLearnt(const ObjectTrack& object, EntryId entry, const Value& value) override {
    Chosen& before = newest_[object.index];
    if (entry <= before.entry) return;
    absl::StatusOr<RequestWindow> window = RequestWindow::Decode(value.window);
    if (!window.ok()) return Fail(object.name + " has a malformed window of requests");
    Chosen now{entry, value.id, value.skips(), *std::move(window)};
    windows_.Judged();
    for (const std::string& problem : {FindForgotten(before, now), FindExcess(now)}) {
      if (!problem.empty()) Fail("entry " + ToString(entry) + " of " + object.name + " " + problem);
    }
    before = std::move(now);
  }

 private:
  struct Chosen {
    EntryId entry;
    ProposalId id;
    bool skips = false;
    RequestWindow window;
  };

  // These two functions return what is wrong, or an empty string.
  static std::string FindForgotten(const Chosen& before, const Chosen& now) {
    if (before.entry == EntryId()) return "";
    const RequestWindow& window = now.window;
    for (const RequestWindow::ClientSlot& old : before.window.clients()) {
      if (old.entry <= window.floor() && old.token <= window.token_floor()) continue;
      const RequestWindow::ClientSlot* const kept = window.FindClient(old.client);
      if (kept == nullptr || kept->sequence < old.sequence || kept->token < old.token)
        return "has forgotten " + RequestInWords({old.client, old.sequence, {}}, "") +
               " above the floors of its window";
    }
    if (window.floor() < before.window.floor() ||
        window.token_floor() < before.window.token_floor())
      return "lowers a floor of its window";
    if (before.skips || now.skips || before.entry.Next() != now.entry) return "";
    const ProposalId* const named = window.FindProposer(before.id.proposer);
    return named != nullptr && *named == before.id ? "" : "does not name the previous proposal";
  }

  std::string FindExcess(const Chosen& now) const {
    if (now.window.clients().size() > cluster().options().shard->request_window)
      return "remembers more requests than its settings allow";
    for (const RequestWindow::ClientSlot& slot : now.window.clients()) {
      const size_t bytes = slot.answer.size(), age = now.entry.value() - slot.entry.value();
      if (bytes > THRESHOLD(kSmallAnswerBytes, size_t{1} << 10).value() &&
          (bytes > THRESHOLD(kRememberedAnswerBytes, size_t{4} << 20).value() ||
           bytes * age > THRESHOLD(kCarriedAnswerBytes, size_t{256} << 10).value()))
        return "carries a large answer for too long";
    }
    return "";
  }

  Tally& windows_ = tally("windows");
  std::map<uint32_t, Chosen> newest_;  // by ObjectTrack::index
};
STORE_ORACLE_PART(RequestWindows, "exactly once");

}  // namespace
}  // namespace paxosstore::sim
