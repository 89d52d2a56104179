// Oracle "listings are complete": a walk over the objects of a shard advances with every page,
// names no object twice and no foreign one, and names every object that has had keys all the time.
// Its count of keys is one that the replicas can have had.
#ifndef PAXOSSTORE_SIM_STORE_ORACLES_COMPLETE_LISTING_H_
#define PAXOSSTORE_SIM_STORE_ORACLES_COMPLETE_LISTING_H_

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "core/messages/object_page.h"
#include "sim/lib/kernel/judge.h"
#include "sim/store/oracles/ledger.h"
#include "sim/store/oracles/promise.h"

namespace paxosstore::sim {

ORACLE_PROMISE(
    kListingsName, "listings are complete",
    "A walk over a shard names each object once, and every object that has had keys all the time.");

class CompleteListing {
 public:
  // Creates the oracle for one paged listing of a shard's objects; call it when the listing begins.
  // `objects` are the indexes in `ledger` of all objects that clients use in the shard. Both
  // pointers must outlive this object.
  CompleteListing(Judge* judge, const Ledger* ledger, const std::vector<uint32_t>& objects);

  // Checks `page`, the shard's answer to a request for the objects from the cursor `from` on.
  // REQUIRES: the shard has not refused the request.
  void OnPage(const ListFrom& from, const ObjectPage& page);
  // Checks that `live_keys`, the number of keys that the shard reports, is one that its replicas
  // can have had during the listing. REQUIRES: no replica has lost data or changed its slots.
  void CheckCount(uint64_t live_keys) const;
  // Returns the ledger indexes of the objects that the pages have named.
  std::vector<uint32_t> Listed() const;

 private:
  struct Tracked {
    uint32_t place;
    // The object's newest chosen entry when the listing began.
    uint64_t chosen;
    // The object's newest entry that all replicas had stored as chosen when the listing began.
    uint64_t known_to_all;
  };

  void CheckNothingIsMissing() const;

  Judge* const judge_;
  const Ledger* const ledger_;
  std::vector<Tracked> objects_;
  std::set<std::string> listed_;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STORE_ORACLES_COMPLETE_LISTING_H_
