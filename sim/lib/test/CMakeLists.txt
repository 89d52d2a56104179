paxosstore_library(paxsim_test
  SOURCES c_interface.cc client.cc history.cc sim.cc
  LINK paxsim_check paxsim_process paxsim_system)
target_compile_definitions(paxsim_test INTERFACE PAXSIM)

add_compile_options(${PAXOSSTORE_BUILT_SOON})
paxosstore_library(paxsim_test_cases
  SOURCES registry.cc test_case.cc
  LINK paxsim_os paxsim_shrink paxsim_test)
