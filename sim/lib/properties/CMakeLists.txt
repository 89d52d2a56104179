# The generators do not need a Sim, so the store uses them too.
paxosstore_library(paxsim_generators
  SOURCES generators.cc
  LINK paxsim_faults rapidcheck)
paxosstore_library(paxsim_properties
  SOURCES check_run.cc
  LINK paxsim_generators paxsim_test_cases rapidcheck GTest::gtest)
