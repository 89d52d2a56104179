paxosstore_test(bitcask_test
  SOURCES crash_test.cc damage_test.cc format_test.cc opening_test.cc space_test.cc victim.cc
  LIBRARIES engine_suite storage_bitcask LABELS unit storage)
paxosstore_test(bitcask_planted_bugs_test SOURCES planted_bugs_test.cc victim.cc
  LIBRARIES engine_suite storage_bitcask LABELS property storage)
