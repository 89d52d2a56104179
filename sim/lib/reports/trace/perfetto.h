// A run in the trace event format, for ui.perfetto.dev and chrome://tracing.
//
// The first process is the cluster: faults, blocked links, chosen entries, the failure. Each node
// is a process. Its threads show the state of its process, its syncs, what its replicas hold in
// memory and on the platter, what it sends and receives, its state text and its remarks. A thread
// for something that the trace does not have is left out. The last process has the clients, one
// thread each. Messages, requests and answers are arrows. Times are in microseconds of virtual
// time.
#ifndef PAXOSSTORE_SIM_LIB_REPORTS_TRACE_PERFETTO_H_
#define PAXOSSTORE_SIM_LIB_REPORTS_TRACE_PERFETTO_H_

#include <paxsim/trace.h>

#include <string>

namespace paxsim::reports {

// A JSON document with one line per event.
std::string PerfettoTrace(const Trace& trace);

}  // namespace paxsim::reports

#endif  // PAXOSSTORE_SIM_LIB_REPORTS_TRACE_PERFETTO_H_
