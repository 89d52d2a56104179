paxosstore_test(sim_os_test SOURCES worker_pool_test.cc LIBRARIES paxsim_os LABELS unit)
