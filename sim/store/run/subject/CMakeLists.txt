add_compile_options(${PAXOSSTORE_BUILT_SOON})
paxosstore_library(sim_store_subject
  SOURCES store_case.cc
  LINK paxsim_campaign paxsim_os paxsim_shrink sim_store_run absl::cleanup)
