// A run as a page: an interactive space-time diagram with explanations. One HTML file that loads
// nothing and opens from disk.
//
// The page has the whole trace as JSON. The script (script/) draws the visible part. The verdict at
// the top is plain markup and works without the script.
#ifndef PAXOSSTORE_REPORTS_TRACE_PAGE_H_
#define PAXOSSTORE_REPORTS_TRACE_PAGE_H_

#include <string>

#include "sim/lib/trace/trace.h"

namespace paxosstore::reports {

std::string TracePage(const sim::Trace& trace);

}  // namespace paxosstore::reports

#endif  // PAXOSSTORE_REPORTS_TRACE_PAGE_H_
