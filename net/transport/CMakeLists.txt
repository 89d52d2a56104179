paxosstore_library(net_transport
  SOURCES cluster_secret.cc bootstrap.cc handshake.cc incoming.cc link.cc listen.cc name_lookup.cc outgoing.cc tcp_network.cc
  LINK core_base core_runtime core_wire absl::strings paxosstore::sodium Boost::headers spdlog::spdlog Threads::Threads)
