# The programs themselves: what they print, and how they exit. The second argument is the test to which
# `paxsim bugs` leaves a bug: it has to exist.
add_test(NAME paxsim_cli_test COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/cli_test.sh" $<TARGET_FILE:paxsim>
  $<TARGET_FILE_NAME:sim_self_test>
  WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
set_tests_properties(paxsim_cli_test PROPERTIES LABELS scenario TIMEOUT ${SECONDS_300})

add_test(NAME paxsim_campaign_test COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/stock_campaign_test.sh" $<TARGET_FILE:paxsim>
  WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
set_tests_properties(paxsim_campaign_test PROPERTIES LABELS scenario TIMEOUT ${SECONDS_900})

# Killed and resumed, in shards, interrupted, red, with canaries.
add_test(NAME paxsim_campaigns_test COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/campaign/campaign_test.sh" $<TARGET_FILE:paxsim>
  WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
set_tests_properties(paxsim_campaigns_test PROPERTIES LABELS scenario TIMEOUT ${SECONDS_600})

# Traces as pages and for Perfetto, and what nodes are at a moment.
add_test(NAME paxsim_trace_test COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/trace_test.sh" $<TARGET_FILE:paxsim>
  WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
set_tests_properties(paxsim_trace_test PROPERTIES LABELS scenario TIMEOUT ${SECONDS_300})

add_test(NAME paxsim_whole_nodes_test COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/whole_nodes_test.sh" $<TARGET_FILE:paxsim>
  WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
set_tests_properties(paxsim_whole_nodes_test PROPERTIES LABELS scenario TIMEOUT ${SECONDS_600})

add_test(NAME paxsim_shrink_test COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/shrink_test.sh" $<TARGET_FILE:paxsim>
  WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
set_tests_properties(paxsim_shrink_test PROPERTIES LABELS scenario TIMEOUT ${SECONDS_600})

add_test(NAME paxsim_properties_test COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/properties_test.sh" $<TARGET_FILE:paxsim>
  WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
set_tests_properties(paxsim_properties_test PROPERTIES LABELS scenario TIMEOUT ${SECONDS_600})

add_test(NAME paxsim_history_test COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/history_test.sh" $<TARGET_FILE:paxsim>
  WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
set_tests_properties(paxsim_history_test PROPERTIES LABELS scenario TIMEOUT ${SECONDS_300})

# The page about the planted bugs matches their table, and each missed bug has a reason and a test.
add_test(NAME paxsim_planted_bugs_page_test
  COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/planted_bugs_page_test.sh" $<TARGET_FILE:paxsim>
  WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
set_tests_properties(paxsim_planted_bugs_page_test PROPERTIES LABELS scenario TIMEOUT ${SECONDS_60})

# Stops of `replay` and `debug`, gdb's printers, neighbours, Ctrl-C and commits.
add_test(NAME paxsim_debugging_test COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/debugging_test.sh" $<TARGET_FILE:paxsim>
  "${CMAKE_CXX_COMPILER}" WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
set_tests_properties(paxsim_debugging_test PROPERTIES LABELS scenario TIMEOUT ${SECONDS_300})

add_test(NAME release_build_test CONFIGURATIONS Nightly WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}"
  COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/release_build_test.sh" $<TARGET_FILE:paxsim>)
set_tests_properties(release_build_test PROPERTIES LABELS "nightly;tools" RUN_SERIAL ON TIMEOUT ${SECONDS_1800})
