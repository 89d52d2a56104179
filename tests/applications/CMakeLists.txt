foreach(name job_queues_test libraries_test)
  add_test(NAME ${name} CONFIGURATIONS Nightly
    COMMAND Python3::Interpreter "${CMAKE_CURRENT_SOURCE_DIR}/${name}.py" $<TARGET_FILE:paxosstored> "${CMAKE_CURRENT_BINARY_DIR}/npm")
  set_tests_properties(${name} PROPERTIES LABELS "nightly;applications" TIMEOUT ${SECONDS_1800} RESOURCE_LOCK applications_npm
    ENVIRONMENT PAXOSSTORE_SLOWNESS=${PAXOSSTORE_SLOWNESS})
endforeach()
