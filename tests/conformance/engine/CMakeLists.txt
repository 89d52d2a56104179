# What every engine must do (core/elements/storage_engine.h). An engine's test binary is one file that defines
# FixtureUnderTest(), and the suite: see README.md.
paxosstore_library(engine_suite
  SOURCES copy_run.cc engine_check.cc engine_machine.cc engine_run.cc truth.cc
  LINK core_elements paxsim_base)
# With precompiled headers g++ 12 warns falsely about what it inlines here.
set_source_files_properties(truth.cc PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
add_library(engine_suite_tests OBJECT random_test.cc)
target_link_libraries(engine_suite_tests PUBLIC engine_suite rapidcheck GTest::gtest PRIVATE paxosstore::warnings)

paxosstore_test(engine_reference_test SOURCES reference_test.cc reference_engine.cc reference_view.cc
  LIBRARIES engine_suite_tests engine_suite storage_log LABELS conformance property)
paxosstore_test(engine_bitcask_test SOURCES bitcask_test.cc
  LIBRARIES engine_suite_tests engine_suite storage_bitcask LABELS conformance property storage)
paxosstore_test(engine_lsm_test SOURCES engine_lsm_test.cc
  LIBRARIES engine_suite_tests engine_suite storage_lsm LABELS conformance property)
