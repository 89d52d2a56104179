paxosstore_test(tools_bench_load_test
  SOURCES histogram_test.cc resp_dialect_test.cc workload_test.cc
  LIBRARIES bench_load rapidcheck
  LABELS unit)
paxosstore_script_test(tools_bench_lockstep_test Python3::Interpreter "${CMAKE_CURRENT_SOURCE_DIR}/lockstep_test.py")

# The budgets hold only for the code that the preset `dev` generates, and for the AVX2 routines of the libraries.
file(STRINGS /proc/cpuinfo has_avx2 REGEX " avx2 " LIMIT_COUNT 1)
if(has_avx2 AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION MATCHES "^12\\."
    AND CMAKE_BUILD_TYPE STREQUAL "RelWithDebInfo" AND CMAKE_UNITY_BUILD AND PAXOSSTORE_JEMALLOC
    AND NOT CMAKE_CXX_FLAGS AND NOT PAXOSSTORE_PROFILE AND NOT PAXOSSTORE_COVERAGE)
  set(check Python3::Interpreter "${CMAKE_SOURCE_DIR}/tools/bench/instructions" --check --bin $<TARGET_FILE_DIR:paxosstored>)
  add_test(NAME tools_bench_instructions_test COMMAND ${check} --jobs 1 set get hset)
  set_tests_properties(tools_bench_instructions_test PROPERTIES LABELS "e2e;tools" TIMEOUT ${SECONDS_300})
  add_test(NAME tools_bench_instructions_nightly CONFIGURATIONS Nightly COMMAND ${check})
  set_tests_properties(tools_bench_instructions_nightly PROPERTIES LABELS "nightly;tools" PROCESSORS 2 TIMEOUT ${SECONDS_900})
  add_test(NAME tools_bench_growth_nightly CONFIGURATIONS Nightly
    COMMAND Python3::Interpreter "${CMAKE_SOURCE_DIR}/tools/bench/growth" --bin $<TARGET_FILE_DIR:paxosstored>)
  set_tests_properties(tools_bench_growth_nightly PROPERTIES LABELS "nightly;tools" TIMEOUT ${SECONDS_900})
  paxosstore_script_test(build_size_test Python3::Interpreter "${CMAKE_CURRENT_SOURCE_DIR}/build_size_test.py" "${CMAKE_BINARY_DIR}")
  add_dependencies(tests_tools paxosstored paxsim_library)
endif()
