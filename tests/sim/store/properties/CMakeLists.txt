paxosstore_test(sim_properties_test
  SOURCES campaign_test.cc generators.cc model_test.cc
  LIBRARIES paxsim_generators sim_store_run rapidcheck LABELS property)
# tests/nightly/schedule.cmake gives that test a fixed seed. This one takes new seeds for ten minutes.
add_test(NAME sim_properties_nightly CONFIGURATIONS Nightly WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}"
  COMMAND "${CMAKE_SOURCE_DIR}/tools/ci/properties" 600 $<TARGET_FILE:sim_properties_test> "--gtest_filter=StoreProperty.*")
set_tests_properties(sim_properties_nightly PROPERTIES LABELS "nightly;property;sim" TIMEOUT ${SECONDS_1800})
paxosstore_test(sim_shrinking_test
  SOURCES generators.cc shrinking_test.cc
  LIBRARIES paxsim_generators sim_store_run rapidcheck LABELS property)
