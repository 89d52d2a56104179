# Selects the short or the long form of the tests, and their order. ctest runs this script each time that it starts.
if(CTEST_CONFIGURATION_TYPE MATCHES "^[Nn]ightly$")
  set(ENV{PAXOSSTORE_NIGHTLY} 1)
endif()

# RapidCheck takes its number of cases from the environment. The default is 100.
if(DEFINED ENV{PAXOSSTORE_NIGHTLY})
  set_tests_properties(sim_properties_test PROPERTIES ENVIRONMENT "RC_PARAMS=seed=20 max_success=400")
else()
  set_tests_properties(sim_properties_test PROPERTIES ENVIRONMENT "RC_PARAMS=seed=20 max_success=30")
  set_tests_properties(engine_bitcask_test engine_lsm_test engine_main_delta_test engine_reference_test
    PROPERTIES ENVIRONMENT "RC_PARAMS=max_success=25")
endif()

# These long tests start first, so that none of them runs alone at the end. Tests of real nodes, which mostly wait, alternate
# with tests that compute.
set(cost 100000)
foreach(test
    sim_examples_test operations_test documented_commands_test moves_test regressions_test members_test paxsim_campaigns_test
    real_run_test sim_members_test backup_test paxsim_cli_test full_disk_test sim_explore_test tls_test
    single_objects_test trace_page_browser_test upgrade_test paxsim_whole_nodes_test
    planned_stops_test paxsim_history_test pubsub_test paxsim_properties_test wrong_folders_test sim_shrink_test
    monitoring_test sim_two_builds_test health_checks_test tools_bench_instructions_test large_values_test seam_lint_test
    large_object_test rejoining_model_test)
  math(EXPR cost "${cost} - 1000")
  set_tests_properties(${test} PROPERTIES COST ${cost})
endforeach()
