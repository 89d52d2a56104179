# The examples of the guide are its blocks of C++, so they cannot go out of date.
set(guide "${PROJECT_SOURCE_DIR}/sim/lib/properties/README.md")
set(examples "${CMAKE_CURRENT_BINARY_DIR}/guide_examples.cc")
add_custom_command(OUTPUT "${examples}" DEPENDS "${guide}" extract_examples.cmake VERBATIM
  COMMAND "${CMAKE_COMMAND}" "-DGUIDE=${guide}" "-DOUT=${examples}" -P "${CMAKE_CURRENT_SOURCE_DIR}/extract_examples.cmake")
set_source_files_properties("${examples}" PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
paxosstore_test(sim_rapidcheck_test
  SOURCES generators_test.cc properties_test.cc "${examples}"
  LIBRARIES paxsim_properties LABELS property)
set_tests_properties(sim_rapidcheck_test PROPERTIES ENVIRONMENT "RC_PARAMS=seed=1")
