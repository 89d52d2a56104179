// The part of the oracle "WATCH isolates" that observes the replicas: no write follows a WATCH in
// its log entry.
#include "sim/store/oracles/observed_cluster.h"
#include "sim/store/oracles/transactions.h"

namespace paxosstore::sim {
namespace {

class WriteBehindWatch final : public Oracle {
 public:
  static constexpr Needs kNeeds = Needs::kReplicas;
  using Oracle::Oracle;

  void OnProposing(const Value& value, const Request& request,
                   const std::vector<model::Reply>& replies) override {
    static const model::CommandSpec* const kWatch = model::LookAt("").spec;
    if (value.id == watching_ && request.object == watched_) {
      tally().Judged();
      if (const auto wrong = FindWriteBehindWatch(request, replies)) Fail(*wrong);
    } else if (std::ranges::count(request.commands, kWatch, &model::Command::spec) > 0) {
      watching_ = value.id;
      watched_ = request.object;
    }
  }

  // A node that restarts on an old disk may use the same ids again.
  void OnStart(NodeId) override { watching_.reset(); }

 private:
  // The last proposal that had a WATCH, and its object.
  std::optional<ProposalId> watching_;
  std::string watched_;
};
STORE_ORACLE_PART(WriteBehindWatch, kWatchIsolatesName);

}  // namespace
}  // namespace paxosstore::sim
