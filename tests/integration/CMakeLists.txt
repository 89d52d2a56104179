paxosstore_test(paxosstored_config_test
  SOURCES data_identity_test.cc directory_format_test.cc paxosstored_config_test.cc releases_test.cc
  LIBRARIES core_wire net_node_config net_node_identity net_node_version net_system
  LABELS unit)
paxosstore_library(integration_support
  SOURCES node_process.cc
  LINK child_process net_client net_system GTest::gtest)
target_compile_definitions(integration_support PRIVATE PAXOSSTORED_BINARY="$<TARGET_FILE:paxosstored>")
add_dependencies(integration_support paxosctl paxosstored)
paxosstore_test(cluster_e2e_test
  SOURCES cluster_e2e_test.cc
  LIBRARIES integration_support
  LABELS e2e)
paxosstore_test(elements_e2e_test
  SOURCES elements_e2e_test.cc
  LIBRARIES integration_support
  LABELS e2e)
paxosstore_test(hiredis_e2e_test
  SOURCES hiredis_e2e_test.cc
  LIBRARIES integration_support paxosstore::hiredis
  LABELS e2e)
paxosstore_test(store_client_e2e_test
  SOURCES store_client_e2e_test.cc
  LIBRARIES integration_support net_client
  LABELS e2e)
paxosstore_test(node_errors_e2e_test
  SOURCES node_errors_e2e_test.cc
  LIBRARIES integration_support core_wire
  LABELS e2e)
foreach(what disk link)
  paxosstore_test(${what}_calibration_test
    SOURCES ${what}_calibration_test.cc
    LIBRARIES sim_calibrate
    LABELS e2e)
endforeach()

# python_test(NAME seconds programs...): NAME.py, given the programs. Exit code 77: skipped.
function(python_test name seconds)
  add_test(NAME ${name} COMMAND Python3::Interpreter "${CMAKE_CURRENT_SOURCE_DIR}/${name}.py" ${ARGN})
  set_tests_properties(${name} PROPERTIES LABELS "e2e;integration" TIMEOUT ${SECONDS_${seconds}} SKIP_RETURN_CODE 77
    ENVIRONMENT PAXOSSTORE_SLOWNESS=${PAXOSSTORE_SLOWNESS})
endfunction()
python_test(old_folders_test 120 $<TARGET_FILE:paxosstored> $<TARGET_FILE:paxosctl>)
python_test(released_data_test 120 $<TARGET_FILE:paxosstored> $<TARGET_FILE:paxosctl>)
python_test(few_files_test 120 $<TARGET_FILE:paxosstored>)
python_test(node_js_test 180 $<TARGET_FILE:paxosstored> "${CMAKE_CURRENT_BINARY_DIR}/clients")
python_test(tombstones_test 180 $<TARGET_FILE:paxosstored>)
python_test(queues_test 120 $<TARGET_FILE:paxosstored>)
python_test(planned_stops_test 180 $<TARGET_FILE:paxosstored> $<TARGET_FILE:paxosctl>)
python_test(pubsub_test 180 $<TARGET_FILE:paxosstored>)
python_test(unauthenticated_test 120 $<TARGET_FILE:paxosstored>)
python_test(safe_defaults_test 120 $<TARGET_FILE:paxosstored> $<TARGET_FILE:paxosctl>)
python_test(crowds_test 180 $<TARGET_FILE:paxosstored>)
python_test(greedy_clients_test 180 $<TARGET_FILE:paxosstored>)
python_test(threads_test 120 $<TARGET_FILE:paxosstored>)
python_test(six_nodes_test 180 $<TARGET_FILE:paxosstored>)
python_test(redis_cli_test 120 $<TARGET_FILE:paxosstored>)
python_test(redis_py_test 120 $<TARGET_FILE:paxosstored>)
python_test(lettuce_test 120 $<TARGET_FILE:paxosstored>)
python_test(scans_test 120 $<TARGET_FILE:paxosstored> $<TARGET_FILE:paxosctl>)
python_test(client_once_test 120 $<TARGET_FILE:paxosstored>)
python_test(scripts_test 120 $<TARGET_FILE:paxosstored>)
python_test(single_objects_test 180 $<TARGET_FILE:paxosstored> $<TARGET_FILE:paxosctl>)
python_test(import_test 180 $<TARGET_FILE:paxosstored> $<TARGET_FILE:paxosctl>)
python_test(backup_test 300 $<TARGET_FILE:paxosstored> $<TARGET_FILE:paxosctl>)
python_test(members_test 300 $<TARGET_FILE:paxosstored> $<TARGET_FILE:paxosctl>)
python_test(moves_test 300 $<TARGET_FILE:paxosstored> $<TARGET_FILE:paxosctl>)
add_dependencies(tests_integration paxosstore-load)
python_test(load_generator_test 120 $<TARGET_FILE:paxosstored> $<TARGET_FILE:paxosstore-load>)
add_dependencies(tests_integration paxosstore-traffic)
add_test(NAME traffic_bench_test COMMAND paxosstore-traffic 3 100)
set_tests_properties(traffic_bench_test PROPERTIES LABELS integration TIMEOUT ${SECONDS_120})
python_test(tls_test 180 $<TARGET_FILE:paxosstored> $<TARGET_FILE:paxosctl>)
python_test(secret_test 120 $<TARGET_FILE:paxosstored>)
python_test(large_values_test 120 $<TARGET_FILE:paxosstored> LargeValues)
# It counts what a node sends in the time that two others need for a value: beside other tests they need much longer.
add_test(NAME large_resends_test
  COMMAND Python3::Interpreter "${CMAKE_CURRENT_SOURCE_DIR}/large_values_test.py" $<TARGET_FILE:paxosstored> Resends)
set_tests_properties(large_resends_test PROPERTIES LABELS "e2e;integration" TIMEOUT ${SECONDS_120} RUN_SERIAL TRUE
  ENVIRONMENT PAXOSSTORE_SLOWNESS=${PAXOSSTORE_SLOWNESS})
python_test(large_object_test 180 $<TARGET_FILE:paxosstored>)
python_test(upgrade_test 180 $<TARGET_FILE:paxosstored> $<TARGET_FILE:paxosctl>)
python_test(full_disk_test 180 $<TARGET_FILE:paxosstored>)
python_test(wrong_folders_test 180 $<TARGET_FILE:paxosstored> $<TARGET_FILE:paxosctl>)
python_test(operations_test 300 $<TARGET_FILE:paxosstored> $<TARGET_FILE:paxosctl>)
add_dependencies(tests_integration paxsim)
python_test(stalled_disk_test 120 $<TARGET_FILE:paxosstored> $<TARGET_FILE:paxosctl>)
python_test(real_run_test 300 $<TARGET_FILE:paxsim> $<TARGET_FILE:paxosstored>)
python_test(health_checks_test 120 $<TARGET_FILE:paxosstored> $<TARGET_FILE:paxosctl>)
python_test(monitoring_test 120 $<TARGET_FILE:paxosstored>)
add_test(NAME prometheus_test CONFIGURATIONS Nightly
  COMMAND Python3::Interpreter "${CMAKE_CURRENT_SOURCE_DIR}/prometheus_test.py" $<TARGET_FILE:paxosstored>)
set_tests_properties(prometheus_test PROPERTIES LABELS nightly TIMEOUT ${SECONDS_300} SKIP_RETURN_CODE 77
  ENVIRONMENT PAXOSSTORE_SLOWNESS=${PAXOSSTORE_SLOWNESS})
