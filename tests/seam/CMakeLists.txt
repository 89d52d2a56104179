# The rules of the seam (DESIGN section "The seam") as tests: what the libraries ask the linker for, and what tools/lint says.
set(deciding
  core_base core_runtime core_paxos core_paxoslog core_model core_messages core_cluster core_peers core_replica
  core_elements
  storage storage_log storage_entries storage_engines storage_engine_log storage_bitcask storage_lsm storage_main_delta)
set(libraries "")
foreach(target IN LISTS deciding)
  if(TARGET ${target})
    get_target_property(type ${target} TYPE)
    if(type STREQUAL STATIC_LIBRARY)
      list(APPEND libraries $<TARGET_FILE:${target}>)
    endif()
  endif()
endforeach()

set(node "")
if(TARGET paxosstored)
  set(node --node $<TARGET_FILE:paxosstored>)
endif()

add_test(NAME seam_symbols_test
  COMMAND Python3::Interpreter "${CMAKE_CURRENT_SOURCE_DIR}/symbols_test.py"
          --compiler "${CMAKE_CXX_COMPILER}" --deciding ${libraries} ${node})
add_test(NAME seam_lint_test COMMAND Python3::Interpreter "${CMAKE_SOURCE_DIR}/tools/lint")
set_tests_properties(seam_symbols_test seam_lint_test PROPERTIES LABELS "unit;seam" TIMEOUT ${SECONDS_120})
