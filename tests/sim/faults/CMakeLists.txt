paxosstore_test(sim_faults_test SOURCES own_faults_test.cc LIBRARIES paxsim_faults LABELS unit)
