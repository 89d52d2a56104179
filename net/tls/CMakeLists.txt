paxosstore_library(net_tls_stream SOURCES tls_stream.cc LINK core_streams absl::strings)
paxosstore_library(net_tls
  SOURCES node_tls.cc
  LINK core_base core_files net_tls_stream absl::strings)
