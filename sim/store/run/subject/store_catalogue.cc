#include "sim/store/run/subject/store_catalogue.h"

#include "sim/store/oracles/node_fault.h"
#include "sim/store/run/code_points.h"
#include "sim/store/run/faults/fault_table.h"
#include "sim/store/run/run_report.h"

namespace paxosstore::sim {

Catalogue StoreCatalogue() {
  Catalogue catalogue = CatalogueOf(StoreFaultKinds(), SometimesPoints());
  // The store's own kinds that damage no disk stop processes or change which of them are members.
  for (Catalogue::Kind& kind : catalogue.fault_kinds) {
    if (kind.family == kOtherFaults) kind.family = kProcessFaults;
  }
  catalogue.counters = {
      {kEntriesCounter, "entries chosen", "Entries", ""},
      {kProbedImagesCounter, "power cuts tried", "Power cuts",
       "images of disks, as a cut may leave them, from which recovery was tried"}};
  for (const std::string_view name : kNodeFaultNames) catalogue.latencies.emplace_back(name);
  return catalogue;
}

}  // namespace paxosstore::sim
