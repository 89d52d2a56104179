# Whoever judges histories by trying all orders is the slowest test there is: not faster to build, but to run.
add_compile_options(${PAXOSSTORE_RUN_FAST})
paxosstore_library(check_histories
  SOURCES certain_mutations.cc drawn_history.cc listed_histories.cc opinions.cc permutation_oracle.cc
  LINK paxsim_check_formats paxsim_check paxsim_base)

paxosstore_test(sim_check_test
  SOURCES chain_monitor_test.cc drawing_test.cc formats_test.cc listed_histories_test.cc register_check_test.cc shown_text_test.cc
  LIBRARIES check_histories LABELS unit)
target_compile_definitions(sim_check_test PRIVATE PAXOSSTORE_TEST_DATA="${CMAKE_SOURCE_DIR}/tests/data"
  PAXOSSTORE_HISTORIES_BESIDE_SOURCE="${CMAKE_SOURCE_DIR}/../shared/data/histories")

paxosstore_test(sim_check_property_test SOURCES longer_history_test.cc LIBRARIES check_histories LABELS property)
target_compile_definitions(sim_check_property_test PRIVATE PAXOSSTORE_TEST_DATA="${CMAKE_SOURCE_DIR}/tests/data")

paxosstore_test(sim_check_fuzz_test SOURCES fuzz_test.cc LIBRARIES check_histories LABELS property)
# A million histories, for a night: only "ctest -C Nightly -L nightly" (tools/test -C Nightly -L nightly) runs these.
foreach(shard RANGE 1 4)
  add_test(NAME sim_check_fuzz_nightly_${shard} COMMAND sim_check_fuzz_test --gtest_filter=Fuzz.* CONFIGURATIONS Nightly)
  set_tests_properties(sim_check_fuzz_nightly_${shard} PROPERTIES LABELS "nightly;property;sim" TIMEOUT ${SECONDS_1800}
    ENVIRONMENT "PAXOSSTORE_FUZZ_HISTORIES=250000;PAXOSSTORE_FUZZ_SEED=${shard}000000")
endforeach()
