paxosstore_test(sim_os_test SOURCES worker_pool_test.cc LIBRARIES sim_os LABELS unit)
