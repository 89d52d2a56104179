paxosstore_test(lsm_test
  SOURCES block_test.cc damage_test.cc format_test.cc merging_damage_test.cc opening_test.cc
  LIBRARIES engine_suite storage_lsm rapidcheck LABELS unit property storage)
paxosstore_test(lsm_planted_bugs_test SOURCES planted_bugs_test.cc LIBRARIES engine_suite storage_lsm
  LABELS property storage)
