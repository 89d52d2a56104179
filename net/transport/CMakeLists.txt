paxosstore_library(net_transport PLANTED
  SOURCES link.cc tcp_network.cc
  PLANTED_SOURCES bootstrap.cc cluster_secret.cc handshake.cc incoming.cc outgoing.cc
  LINK core_base core_runtime core_streams core_wire net_tls absl::strings paxosstore::sodium spdlog::spdlog)
