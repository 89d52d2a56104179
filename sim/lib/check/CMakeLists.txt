# A linearizability checker for any sequential specification. It does not depend on the store.
paxosstore_library(paxsim_check
  SOURCES chain_monitor.cc columns.cc drawing.cc legal_answers.cc register_check.cc register_evidence.cc register_history.cc
    register_steps.cc search.cc evidence.cc
  LINK absl::flat_hash_map absl::function_ref)
add_subdirectory(formats)
