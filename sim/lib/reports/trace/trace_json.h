// A trace as JSON for the page's script. It must be small, because a page has 100,000 events, and
// fast to read.
//
// Each list is an object of columns, with one array for each field. A text is an index into
// "texts"; index 0 is the empty text. An object is its index, or -1. Times are in nanoseconds.
// Every time and event number in a list is the difference to the previous row. An end is the
// difference to the beginning, or -1 if there is none. Ends and states are the numbers of their
// enums, in the order of paxsim/trace.h. script/data.js reads all this.
#ifndef PAXOSSTORE_SIM_LIB_REPORTS_TRACE_TRACE_JSON_H_
#define PAXOSSTORE_SIM_LIB_REPORTS_TRACE_TRACE_JSON_H_

#include <paxsim/trace.h>

#include <string>

namespace paxsim::reports {

// Texts may contain any bytes. Invalid UTF-8, and characters that control a terminal or the
// direction of text, become U+FFFD.
std::string TraceJson(const Trace& trace);

}  // namespace paxsim::reports

#endif  // PAXOSSTORE_SIM_LIB_REPORTS_TRACE_TRACE_JSON_H_
