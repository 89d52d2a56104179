paxosstore_library(net_transport
  SOURCES bootstrap.cc cluster_secret.cc handshake.cc incoming.cc link.cc outgoing.cc tcp_network.cc
  LINK core_base paxsim_endpoints core_wire net_tls absl::strings paxosstore::sodium spdlog::spdlog)
