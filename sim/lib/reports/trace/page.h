// A run as a page: an interactive space-time diagram with explanations. One HTML file that loads
// nothing and opens from disk.
//
// The page has the whole trace as JSON. The script (script/) draws the visible part. The verdict at
// the top is plain markup and works without the script.
#ifndef PAXOSSTORE_SIM_LIB_REPORTS_TRACE_PAGE_H_
#define PAXOSSTORE_SIM_LIB_REPORTS_TRACE_PAGE_H_

#include <paxsim/trace.h>

#include <string>

namespace paxsim::reports {

std::string TracePage(const Trace& trace);

}  // namespace paxsim::reports

#endif  // PAXOSSTORE_SIM_LIB_REPORTS_TRACE_PAGE_H_
