add_compile_options(${PAXOSSTORE_BUILT_SOON})
paxosstore_library(sim_trace PLANTED SOURCES recorder.cc LINK sim_faults)
