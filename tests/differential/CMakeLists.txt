paxosstore_test(redis_twin_test
  SOURCES redis_judge.cc redis_twin_test.cc reference_model_test.cc
  LIBRARIES net_server net_system sim_workload rapidcheck
  LABELS property)
set_tests_properties(redis_twin_test PROPERTIES ENVIRONMENT "RC_PARAMS=seed=1 max_success=200")
# At length, for a night: only "ctest -C Nightly -L nightly" (tools/test -C Nightly -L nightly) runs it.
add_test(NAME redis_twin_nightly COMMAND redis_twin_test CONFIGURATIONS Nightly WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
set_tests_properties(redis_twin_nightly PROPERTIES LABELS "nightly;property" TIMEOUT ${SECONDS_1800}
  ENVIRONMENT "RC_PARAMS=max_success=70000 max_size=60")
add_test(NAME redis_suite CONFIGURATIONS Nightly
  COMMAND Python3::Interpreter "${CMAKE_CURRENT_SOURCE_DIR}/redis_suite.py" $<TARGET_FILE:paxosstored> $<TARGET_FILE:paxosctl>)
set_tests_properties(redis_suite PROPERTIES LABELS nightly TIMEOUT ${SECONDS_1800} SKIP_RETURN_CODE 77)
