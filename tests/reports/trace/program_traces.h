// Invented traces of programs other than the store. They have notes, and no objects or Paxos state.
#ifndef PAXOSSTORE_TESTS_REPORTS_TRACE_PROGRAM_TRACES_H_
#define PAXOSSTORE_TESTS_REPORTS_TRACE_PROGRAM_TRACES_H_

#include <paxsim/trace.h>

#include "sim/store/library.h"

namespace paxosstore::reports {

// Returns a run of three Raft nodes. Node 1 commits `commands` commands and crashes; node 2 is
// elected and fails an invariant. No operation is guilty.
sim::Trace RaftTrace(int commands);

// Returns a run of one node without messages or attempts, which loses a write in a power cut.
sim::Trace DatabaseTrace();

// Returns a run in which a request hangs, with decisions, a commit and a result of `paxsim why`.
sim::Trace HangingTrace();

}  // namespace paxosstore::reports

#endif  // PAXOSSTORE_TESTS_REPORTS_TRACE_PROGRAM_TRACES_H_
