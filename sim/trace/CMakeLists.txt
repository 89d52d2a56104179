add_compile_options(${PAXOSSTORE_BUILT_SOON})
paxosstore_library(sim_trace PLANTED
  SOURCES failure_recorder.cc fault_recorder.cc message_recorder.cc node_recorder.cc operation_recorder.cc recorder.cc
    report_subjects.cc state_recorder.cc sync_recorder.cc trace_book.cc
  LINK sim_faults sim_history sim_workload sim_world)
