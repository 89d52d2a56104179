add_subdirectory(bitcask)
add_subdirectory(engine_log)
add_subdirectory(lsm)
add_subdirectory(main_delta)
paxosstore_library(storage_machine
  SOURCES log_image.cc machine.cc model_run.cc
  LINK storage paxsim_base)

paxosstore_test(storage_test
  SOURCES crash_rule_test.cc damage_test.cc entry_store_test.cc format_test.cc group_reader_test.cc hint_test.cc
    kept_entries_test.cc kept_formats_test.cc log_space_test.cc million_objects_test.cc sync_error_test.cc
    range_summary_test.cc repair_test.cc row_store_test.cc
  LIBRARIES sim_replica storage_machine rapidcheck LABELS unit property storage)
paxosstore_test(storage_crash_model_test SOURCES crash_model_test.cc
  LIBRARIES storage_machine rapidcheck LABELS property storage)
paxosstore_test(storage_planted_bugs_test SOURCES planted_bugs_test.cc
  LIBRARIES storage_machine LABELS property storage)
paxosstore_test(storage_posix_store_test SOURCES posix_store_test.cc
  LIBRARIES storage_machine storage_posix net_asio LABELS unit storage)
paxosstore_test(engine_space_test SOURCES engine_space_test.cc removed_elements_test.cc staging_test.cc
  LIBRARIES engine_suite core_model storage_engines storage_bitcask storage_lsm storage_main_delta LABELS unit storage)
