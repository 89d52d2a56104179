paxosstore_library(sim_test
  SOURCES c_interface.cc client.cc history.cc sim.cc
  LINK sim_check sim_process sim_system)
target_include_directories(sim_test PUBLIC ../../include)
target_compile_definitions(sim_test INTERFACE PAXSIM)

add_compile_options(${PAXOSSTORE_BUILT_SOON})
paxosstore_library(sim_test_cases
  SOURCES failure_file.cc forked_run.cc registry.cc seed_search.cc test_case.cc
  LINK sim_os sim_shrink sim_test  nlohmann_json::nlohmann_json)
