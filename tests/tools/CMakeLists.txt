# Scripts, each one ctest entry: paxosstore_script_test(NAME COMMAND...).
function(paxosstore_script_test name)
  add_test(NAME ${name} COMMAND ${ARGN} WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
  set_tests_properties(${name} PROPERTIES LABELS "unit;tools" TIMEOUT ${SECONDS_120})
endfunction()

paxosstore_script_test(tools_lint_test Python3::Interpreter "${CMAKE_CURRENT_SOURCE_DIR}/lint_test.py")
paxosstore_script_test(tools_scripts_test Python3::Interpreter "${CMAKE_CURRENT_SOURCE_DIR}/scripts_test.py")
paxosstore_script_test(tools_cluster_test Python3::Interpreter "${CMAKE_CURRENT_SOURCE_DIR}/cluster_test.py")
paxosstore_script_test(documented_commands_test Python3::Interpreter "${CMAKE_CURRENT_SOURCE_DIR}/documented_commands_test.py"
  $<TARGET_FILE:paxsim>)
set_tests_properties(documented_commands_test PROPERTIES PROCESSORS 2 TIMEOUT ${SECONDS_300})
add_dependencies(tests_tools paxsim)
paxosstore_test(tools_command_line_test SOURCES command_line_test.cc LIBRARIES paxsim_command_line LABELS unit)
paxosstore_test(paxsim_commands_test SOURCES paxsim_commands/commands_test.cc paxsim_commands/guided_search_test.cc
  LIBRARIES paxsim_commands paxsim_test_cases LABELS unit)
add_subdirectory(bench)
add_subdirectory(campaigns)
add_subdirectory(packaging)
add_subdirectory(paxosctl)
add_subdirectory(paxsim)
