add_test(NAME sim_examples_test COMMAND Python3::Interpreter "${CMAKE_CURRENT_SOURCE_DIR}/examples_test.py"
  "${CMAKE_BINARY_DIR}" "${CMAKE_CXX_COMPILER}" "${CMAKE_CXX_FLAGS}" WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
set_tests_properties(sim_examples_test PROPERTIES LABELS "e2e;sim" PROCESSORS 2 TIMEOUT ${SECONDS_900})
add_dependencies(tests_sim paxsim_library)
