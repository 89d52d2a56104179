# The rules of the seam (DESIGN section "The seam") as tests: what the libraries ask the linker for, and what tools/lint says.
set(deciding
  paxsim_runtime core_base core_paxos core_paxoslog core_model core_messages core_cluster core_peers core_replica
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

# Every library of net/ is checked, so that a new one cannot be forgotten. The exceptions are the adapters, and the client of
# etcd, which only comparisons use.
set(programs core_files core_forward paxsim_endpoints paxsim_progress_line paxsim_units
  core_wire core_wire_proto storage_inspect paxosctl_program paxosstored_program)
set(folders "${CMAKE_SOURCE_DIR}/net")
while(folders)
  list(POP_FRONT folders folder)
  get_directory_property(below DIRECTORY "${folder}" SUBDIRECTORIES)
  get_directory_property(targets DIRECTORY "${folder}" BUILDSYSTEM_TARGETS)
  list(APPEND folders ${below})
  list(APPEND programs ${targets})
endwhile()
list(FILTER programs EXCLUDE REGEX "^net_(asio|system|etcd)")
set(program_libraries "")
foreach(target IN LISTS programs)
  get_target_property(type ${target} TYPE)
  if(type STREQUAL STATIC_LIBRARY)
    list(APPEND program_libraries $<TARGET_FILE:${target}>)
  endif()
endforeach()

set(node "")
if(TARGET paxosstored)
  set(node --node $<TARGET_FILE:paxosstored>)
endif()

# The command-line parser is trusted: CLI11 can read files and the environment, but the programs do not ask it to.
add_test(NAME seam_symbols_test
  COMMAND Python3::Interpreter "${CMAKE_CURRENT_SOURCE_DIR}/symbols_test.py"
          --compiler "${CMAKE_CXX_COMPILER}" --deciding ${libraries} --programs ${program_libraries}
          --trusted $<TARGET_FILE:paxsim_command_line> ${node})
add_test(NAME seam_lint_test COMMAND Python3::Interpreter "${CMAKE_SOURCE_DIR}/tools/lint")
set_tests_properties(seam_symbols_test seam_lint_test PROPERTIES LABELS "unit;seam" TIMEOUT ${SECONDS_120})
