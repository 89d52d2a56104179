# paxosstore_test(NAME SOURCES a.cc... LIBRARIES x... LABELS unit... [TIMEOUT seconds]): one GoogleTest binary, one ctest
# entry. One entry per binary (rather than per test case) keeps ctest's start-up cost small; GoogleTest prints the cases.
#
# The directory below tests/ is a label too, and the target tests_<directory> builds all of its tests.
include(CMakeParseArguments)

set(PAXOSSTORE_TEST_FOLDERS core storage net sim scenarios reports conformance differential integration tools seam)
foreach(folder IN LISTS PAXOSSTORE_TEST_FOLDERS)
  add_custom_target(tests_${folder})
endforeach()

# A timeout only ends a test that hangs. SECONDS_60 is the timeout for a test that may need 60 seconds on two slow cores. It is five
# times as long, and longer still with sanitizers.
set(PAXOSSTORE_SLOWNESS 1 CACHE STRING "Factor for the time limits of all tests")
foreach(seconds 60 120 180 300 600 900 1800)
  math(EXPR SECONDS_${seconds} "${seconds} * 5 * ${PAXOSSTORE_SLOWNESS}")
endforeach()

function(paxosstore_test name)
  cmake_parse_arguments(T "" "TIMEOUT" "SOURCES;LIBRARIES;LABELS" ${ARGN})
  add_executable(${name} ${T_SOURCES})
  target_link_libraries(${name} PRIVATE ${T_LIBRARIES} GTest::gmock GTest::gtest GTest::gtest_main paxosstore::warnings)
  paxosstore_precompile(${name} TEST)
  set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/tests")
  add_test(NAME ${name} COMMAND ${name} WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
  if(NOT T_TIMEOUT)
    set(T_TIMEOUT ${SECONDS_300})
  endif()
  cmake_path(RELATIVE_PATH CMAKE_CURRENT_SOURCE_DIR BASE_DIRECTORY "${CMAKE_SOURCE_DIR}/tests" OUTPUT_VARIABLE folder)
  string(REGEX REPLACE "/.*" "" folder "${folder}")
  if(folder IN_LIST PAXOSSTORE_TEST_FOLDERS)
    list(APPEND T_LABELS ${folder})
    add_dependencies(tests_${folder} ${name})
  endif()
  set_tests_properties(${name} PROPERTIES LABELS "${T_LABELS}" TIMEOUT ${T_TIMEOUT})
endfunction()
