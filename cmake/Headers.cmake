# paxosstore_precompile(TARGET [TEST]): the headers that most sources include, parsed once for all of them: half of a clean
# build is parsing. Each source still names what it uses, and -DPAXOSSTORE_NO_PCH=ON shows that it does.
set(PAXOSSTORE_COMMON_HEADERS
  <algorithm> <array> <deque> <filesystem> <fstream> <functional> <map> <memory> <mutex> <optional> <ranges> <set> <span> <string>
  <utility> <variant> <vector> <boost/container/flat_map.hpp> <boost/container/small_vector.hpp>
  <absl/container/btree_set.h> <absl/container/flat_hash_set.h> <absl/strings/str_join.h> <absl/strings/str_split.h>
  <absl/container/btree_map.h> <absl/container/flat_hash_map.h> <absl/functional/any_invocable.h>
  <absl/functional/function_ref.h> <absl/status/statusor.h> <absl/strings/str_cat.h> <absl/strings/str_format.h>)

function(paxosstore_header_library name)
  cmake_parse_arguments(H "" "" "HEADERS;LINK" ${ARGN})
  file(GENERATE OUTPUT "${CMAKE_BINARY_DIR}/generated/${name}.cc" CONTENT "// Nothing but its headers is wanted.\n")
  add_library(${name} OBJECT "${CMAKE_BINARY_DIR}/generated/${name}.cc")
  target_link_libraries(${name} PRIVATE absl::btree absl::flat_hash_map absl::any_invocable absl::function_ref absl::statusor
    absl::strings absl::str_format ${H_LINK} paxosstore::warnings)
  target_precompile_headers(${name} PRIVATE ${PAXOSSTORE_COMMON_HEADERS} ${H_HEADERS})
endfunction()

if(NOT PAXOSSTORE_NO_PCH)
  paxosstore_header_library(common_headers)
  if(PAXOSSTORE_TESTS)
    paxosstore_header_library(test_headers HEADERS <gmock/gmock.h> <gtest/gtest.h> LINK GTest::gmock GTest::gtest)
  endif()
endif()

function(paxosstore_precompile target)
  cmake_parse_arguments(P "TEST" "" "" ${ARGN})
  if(PAXOSSTORE_NO_PCH)
    return()
  endif()
  if(P_TEST)
    target_precompile_headers(${target} REUSE_FROM test_headers)
  else()
    target_precompile_headers(${target} REUSE_FROM common_headers)
  endif()
endfunction()
