paxosstore_library(sim_history
  SOURCES few_unanswered.cc hints.cc history.cc linearizability.cc narrowed_history.cc
    recorded_history.cc sequential.cc state_table.cc witness.cc
  LINK sim_check sim_reference core_model core_runtime absl::flat_hash_map)
add_subdirectory(file)
add_subdirectory(export)
