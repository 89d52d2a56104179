# One typed suite per interface of the seam, asked of the simulated and the real implementation.
paxosstore_test(executor_conformance_test SOURCES executor_conformance_test.cc
  LIBRARIES paxsim_base net_asio LABELS conformance)
paxosstore_test(disk_conformance_test SOURCES disk_conformance_test.cc
  LIBRARIES paxsim_base net_asio storage_posix rapidcheck LABELS conformance)
paxosstore_test(network_sim_test SOURCES network_sim_test.cc LIBRARIES paxsim_base LABELS conformance)
paxosstore_test(network_tcp_conformance_test
  SOURCES network_tcp_test.cc
  LIBRARIES net_asio net_system net_transport core_replica paxsim_base
  LABELS conformance)
paxosstore_test(stream_sim_conformance_test SOURCES stream_sim_test.cc LIBRARIES paxsim_endpoints net_tls_stream paxsim_system LABELS conformance)
paxosstore_test(stream_tcp_conformance_test SOURCES stream_tcp_test.cc LIBRARIES net_system net_tls_stream LABELS conformance)
add_subdirectory(engine)
paxosstore_test(file_system_conformance_test SOURCES file_system_conformance_test.cc
  LIBRARIES core_files net_system paxsim_system LABELS conformance)
