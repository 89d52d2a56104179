paxosstore_library(net_tls_stream SOURCES tls_stream.cc LINK paxsim_endpoints absl::strings)
paxosstore_library(net_tls
  SOURCES node_tls.cc
  LINK core_base core_files net_tls_stream absl::strings)
