paxosstore_test(sim_trace_test
  SOURCES message_recorder_test.cc node_recorder_test.cc operation_recorder_test.cc recording_test.cc
    state_recorder_test.cc sync_recorder_test.cc whole_runs_test.cc
  LIBRARIES paxsim_trace_reports sim_store_run LABELS scenario property)

# Failures are made by planted bugs.
paxosstore_test(sim_trace_failures_test
  SOURCES failure_recorder_test.cc
  LIBRARIES sim_store_run LABELS scenario)
