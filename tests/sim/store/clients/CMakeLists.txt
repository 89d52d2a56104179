paxosstore_test(sim_store_clients_test SOURCES client_oracles_test.cc resp_clients_test.cc
  LIBRARIES sim_store_clients LABELS unit)
