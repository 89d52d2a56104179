paxosstore_library(core_paxos
  SOURCES acceptor_state.cc adoption.cc group.cc instance.cc value.cc
  LINK core_base absl::function_ref)
