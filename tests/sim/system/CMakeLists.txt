paxosstore_test(sim_system_test SOURCES computer_test.cc files_test.cc LIBRARIES sim_system LABELS unit)
