// The content and the faults of a simulated disk, as text.
#ifndef PAXOSSTORE_REPORTS_STORE_DUMP_DISK_TEXT_H_
#define PAXOSSTORE_REPORTS_STORE_DUMP_DISK_TEXT_H_

#include <string>

#include "sim/lib/disk/sim_disk.h"

namespace paxosstore::reports {

// Several lines, indented.
std::string DiskText(const sim::DiskModel& disk, Instant now);

}  // namespace paxosstore::reports

#endif  // PAXOSSTORE_REPORTS_STORE_DUMP_DISK_TEXT_H_
