paxosstore_library(sim_history
  SOURCES few_unanswered.cc hints.cc history.cc linearizability.cc narrowed_history.cc
    recorded_history.cc sequential.cc state_table.cc witness.cc
  LINK paxsim_check sim_reference core_model core_base absl::flat_hash_map)
add_subdirectory(file)
add_subdirectory(export)
