paxosstore_test(sim_history_test SOURCES command_fuzz_test.cc mutated_history_test.cc narrowed_history_test.cc reference_test.cc search_test.cc witness_test.cc
  LIBRARIES sim_history sim_history_file sim_workload paxsim_base LABELS unit property)
paxosstore_test(sim_history_file_test SOURCES export_test.cc history_file_test.cc random_history.cc
  LIBRARIES sim_history_export sim_history_file rapidcheck LABELS unit property)
paxosstore_test(sim_exported_runs_test SOURCES exported_runs_test.cc
  LIBRARIES scenarios paxsim_check_formats sim_history_export sim_history_file sim_store_run LABELS property)
