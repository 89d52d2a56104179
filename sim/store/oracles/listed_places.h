// Records for which places (core/base/place.h) the other replicas have told one replica about all
// their objects, with a list of names or with the confirmation of a range.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_LISTED_PLACES_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_LISTED_PLACES_H_

#include <cstdint>
#include <map>
#include <vector>

#include "core/base/place.h"
#include "core/messages/message.h"
#include "sim/store/oracles/ledger.h"

namespace paxosstore::sim {

// Returns the ranges of `query` for which `reply` speaks. The last one may be shortened.
std::vector<RangeQuery::Range> AnsweredRanges(const RangeQuery& query, const RangeReply& reply);

class ListedPlaces {
 public:
  // Call these for each message that the replica sends, and for each one that is sent to it.
  void OnSent(const Message& message);
  void OnSentBy(NodeId from, const Message& message);

  // Returns the replica's request for a confirmation with this id, or null.
  const RangeQuery* FindQuery(uint64_t round) const;
  // Returns true if each place of `members.slots` was listed by a quorum of `configuration`. The
  // node `also` counts without a list.
  bool HaveQuorum(const MembersTrack& members, ConfigurationId configuration,
                  NodeId also = NodeId()) const;

 private:
  void Add(NodeId from, Places places);

  std::map<uint64_t, RangeQuery> range_queries_;
  // Maps the id of each query for names to the place at which its list begins.
  std::map<uint64_t, uint32_t> list_queries_;
  // The ranges of each node neither overlap nor touch.
  std::map<NodeId, std::vector<Places>> listed_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_LISTED_PLACES_H_
