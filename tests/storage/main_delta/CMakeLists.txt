# The contract is tests/conformance/engine; here is what is particular to this engine.
paxosstore_test(engine_main_delta_test SOURCES conformance_test.cc
  LIBRARIES engine_suite_tests engine_suite storage_main_delta LABELS conformance property storage)
paxosstore_test(main_delta_planted_bugs_test SOURCES planted_bugs_test.cc
  LIBRARIES engine_suite storage_main_delta LABELS property storage)
paxosstore_test(main_delta_test
  SOURCES damage_test.cc format_test.cc log_space_test.cc merging_test.cc opening_test.cc small_instance.cc
  LIBRARIES engine_suite storage_main_delta sim_probe LABELS unit storage)
