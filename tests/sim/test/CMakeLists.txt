paxosstore_test(sim_library_test
  SOURCES c_macros.c c_macros_test.cc failures_test.cc history_test.cc node_test.cc process_test.cc show_test.cc shrinking_test.cc
  LIBRARIES sim_test_cases LABELS unit)
set_source_files_properties(c_macros.c PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
