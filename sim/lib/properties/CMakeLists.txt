# The generators do not need a Sim, so the store uses them too.
paxosstore_library(sim_generators
  SOURCES generators.cc
  LINK sim_faults rapidcheck)
paxosstore_library(sim_properties
  SOURCES check_run.cc
  LINK sim_generators sim_test_cases rapidcheck GTest::gtest)
