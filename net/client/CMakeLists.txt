paxosstore_library(net_client
  SOURCES resp_client.cc store_client.cc tcp_stream.cc
  LINK core_files core_model core_base paxsim_endpoints net_resp net_tls_stream paxosstore::hiredis absl::status absl::statusor absl::strings)
paxosstore_protobuf(net_etcd_proto etcd.proto)
paxosstore_library(net_etcd
  SOURCES etcd_session.cc
  LINK net_etcd_proto paxosstore::nghttp2 absl::any_invocable absl::status absl::statusor)
