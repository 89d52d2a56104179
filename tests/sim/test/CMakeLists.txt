add_library(sim_library_test_c OBJECT c_macros.c)
target_compile_definitions(sim_library_test_c PRIVATE PAXSIM)
paxosstore_test(sim_library_test
  SOURCES c_macros_test.cc failures_test.cc history_test.cc latency_test.cc node_test.cc phases_test.cc process_test.cc show_test.cc shrinking_test.cc story_test.cc
    thorough_test.cc variations_test.cc
  LIBRARIES sim_library_test_c paxsim_test_cases absl::flat_hash_set LABELS unit)
