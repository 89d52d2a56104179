// The page that `paxsim check --html` writes.
#ifndef PAXOSSTORE_SIM_LIB_REPORTS_CHECK_PAGE_H_
#define PAXOSSTORE_SIM_LIB_REPORTS_CHECK_PAGE_H_

#include <string>

#include "sim/lib/reports/check_report.h"

namespace paxsim::reports {

// One document without references to others: the verdict, the keys (violations first, then
// undecided ones, each in the order of the report), and for each violation a time line and a table
// of the guilty operations.
std::string CheckPage(const CheckReport& report);

}  // namespace paxsim::reports

#endif  // PAXOSSTORE_SIM_LIB_REPORTS_CHECK_PAGE_H_
