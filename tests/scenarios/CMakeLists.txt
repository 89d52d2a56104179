paxosstore_test(scenarios_test
  SOURCES chance_test.cc documents_test.cc failure_file_test.cc incidents_test.cc loader_test.cc old_names_test.cc oracle_list_test.cc
    schedule_file_test.cc fault_table_test.cc writer_test.cc
  LIBRARIES scenarios tools_paxsim LABELS unit TIMEOUT ${SECONDS_600})

paxosstore_test(sent_commands_test SOURCES sent_commands_test.cc
  LIBRARIES scenarios sim_store_run paxosctl_program paxosstored_program LABELS scenario TIMEOUT ${SECONDS_1800})

# What once failed passes, and still gets to where it failed.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
add_test(NAME regressions_test
  COMMAND Python3::Interpreter "${CMAKE_CURRENT_SOURCE_DIR}/regressions_test.py" $<TARGET_FILE:paxsim> --jobs 1
  WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
set_tests_properties(regressions_test PROPERTIES LABELS "scenario;scenarios" TIMEOUT ${SECONDS_600})
