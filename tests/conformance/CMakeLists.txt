# One typed suite per interface of the seam, asked of the simulated and the real implementation.
paxosstore_test(executor_conformance_test SOURCES executor_conformance_test.cc
  LIBRARIES sim_base net_loop LABELS conformance)
paxosstore_test(disk_conformance_test SOURCES disk_conformance_test.cc
  LIBRARIES sim_base net_loop storage_posix rapidcheck LABELS conformance)
paxosstore_test(network_sim_test SOURCES network_sim_test.cc LIBRARIES sim_base LABELS conformance)
paxosstore_test(network_tcp_conformance_test
  SOURCES network_tcp_test.cc
  LIBRARIES net_loop net_transport core_replica sim_base
  LABELS conformance)
add_subdirectory(engine)
