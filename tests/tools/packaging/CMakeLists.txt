paxosstore_script_test(manuals_test Python3::Interpreter "${CMAKE_CURRENT_SOURCE_DIR}/manuals_test.py" $<TARGET_FILE_DIR:paxsim>)
add_dependencies(tests_tools paxosctl paxosstored)
if(TARGET packaged_programs)
  add_test(NAME packages_test CONFIGURATIONS Nightly WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}"
    COMMAND Python3::Interpreter "${CMAKE_CURRENT_SOURCE_DIR}/packages_test.py" "${CMAKE_BINARY_DIR}")
  set_tests_properties(packages_test PROPERTIES LABELS "nightly;tools" TIMEOUT ${SECONDS_1800} SKIP_RETURN_CODE 77)
endif()
