paxosstore_library(core_paxos PLANTED
  SOURCES acceptor_state.cc
  PLANTED_SOURCES adoption.cc group.cc instance.cc value.cc
  LINK core_base absl::function_ref)
