add_compile_options(${PAXOSSTORE_BUILT_SOON})
paxosstore_library(sim_shrink PLANTED
  SOURCES minimise.cc failure_case.cc shrink.cc story.cc
  LINK sim_store_run absl::function_ref absl::strings)
