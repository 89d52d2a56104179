add_compile_options(${PAXOSSTORE_BUILT_SOON})
paxosstore_library(sim_store_trace
  SOURCES failure_recorder.cc operation_recorder.cc state_recorder.cc store_recorder.cc trace_book.cc
  LINK sim_history sim_store_faults paxsim_trace sim_workload sim_world)
