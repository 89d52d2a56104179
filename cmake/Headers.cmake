# paxosstore_precompile(TARGET [TEST]): the headers that most sources include, parsed once for all of them: half of a clean
# build is parsing. Each source still names what it uses, and -DPAXOSSTORE_NO_PCH=ON shows that it does.
set(PAXOSSTORE_COMMON_HEADERS
  <algorithm> <array> <deque> <filesystem> <fstream> <functional> <map> <memory> <mutex> <optional> <ranges> <set> <span> <string>
  <utility> <variant> <vector> <boost/container/flat_map.hpp> <boost/container/small_vector.hpp>
  <absl/container/btree_set.h> <absl/container/flat_hash_set.h> <absl/strings/str_join.h> <absl/strings/str_split.h>
  <absl/container/btree_map.h> <absl/container/flat_hash_map.h> <absl/functional/any_invocable.h>
  <absl/functional/function_ref.h> <absl/status/statusor.h> <absl/strings/str_cat.h> <absl/strings/str_format.h>)
# The folders that run the store in the simulator also share these headers. They must not include ShardOptions or ShardStats.
set(PAXOSSTORE_STORE_HEADERS <core/forward/router.h> <paxsim/sim.h> <storage/stores.h>)
set(PAXOSSTORE_STORE_FOLDERS
  "^(tests/)?(sim/store|scenarios)/|^(reports|tools/paxsim|tests/core/forward|tests/core/replica)/")

function(paxosstore_header_library name)
  cmake_parse_arguments(H "" "" "HEADERS;LINK" ${ARGN})
  file(GENERATE OUTPUT "${CMAKE_BINARY_DIR}/generated/${name}.cc" CONTENT "// Nothing but its headers is wanted.\n")
  add_library(${name} OBJECT EXCLUDE_FROM_ALL "${CMAKE_BINARY_DIR}/generated/${name}.cc")
  target_link_libraries(${name} PRIVATE absl::btree absl::flat_hash_map absl::any_invocable absl::function_ref absl::statusor
    absl::strings absl::str_format ${H_LINK} paxosstore::warnings)
  target_precompile_headers(${name} PRIVATE ${PAXOSSTORE_COMMON_HEADERS} ${H_HEADERS})
endfunction()

if(NOT PAXOSSTORE_NO_PCH)
  paxosstore_header_library(common_headers)
  paxosstore_header_library(store_common_headers HEADERS ${PAXOSSTORE_STORE_HEADERS} LINK Boost::context)
  if(PAXOSSTORE_TESTS)
    paxosstore_header_library(test_headers HEADERS <gmock/gmock.h> <gtest/gtest.h> LINK GTest::gmock GTest::gtest)
    paxosstore_header_library(store_test_headers HEADERS <gmock/gmock.h> <gtest/gtest.h> ${PAXOSSTORE_STORE_HEADERS}
      LINK Boost::context GTest::gmock GTest::gtest)
  endif()
endif()

function(paxosstore_precompile target)
  cmake_parse_arguments(P "TEST" "" "" ${ARGN})
  if(PAXOSSTORE_NO_PCH)
    return()
  endif()
  set(headers common_headers)
  if(P_TEST)
    set(headers test_headers)
  endif()
  file(RELATIVE_PATH folder "${PROJECT_SOURCE_DIR}" "${CMAKE_CURRENT_SOURCE_DIR}")
  # The reference model must not see the store's code.
  if("${folder}/" MATCHES "${PAXOSSTORE_STORE_FOLDERS}" AND NOT folder MATCHES "^sim/store/model")
    string(PREPEND headers store_)
    target_link_libraries(${target} PRIVATE Boost::context)  # Its macros must be the same as for the headers.
  endif()
  target_precompile_headers(${target} REUSE_FROM ${headers})
endfunction()
