paxosstore_test(sim_machines_test SOURCES simulation_test.cc LIBRARIES sim_machines LABELS unit)
