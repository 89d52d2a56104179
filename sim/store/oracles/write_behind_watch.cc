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
    if (!cluster().requests().HasWatch(request.object, value)) return;
    if (const auto wrong = FindWriteBehindWatch(request, replies)) Fail(*wrong);
  }
};
STORE_ORACLE_PART(WriteBehindWatch, kWatchIsolatesName);

}  // namespace
}  // namespace paxosstore::sim
