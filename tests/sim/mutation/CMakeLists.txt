add_test(NAME sim_mutation_test COMMAND Python3::Interpreter "${CMAKE_CURRENT_SOURCE_DIR}/mutation_test.py"
  "${CMAKE_BINARY_DIR}" "${CMAKE_CXX_COMPILER}" "${CMAKE_CXX_FLAGS}" WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
set_tests_properties(sim_mutation_test PROPERTIES LABELS "e2e;sim" TIMEOUT ${SECONDS_900})
