paxosstore_test(sim_system_test SOURCES computer_test.cc files_test.cc LIBRARIES paxsim_system LABELS unit)
