paxosstore_library(net_client
  SOURCES store_client.cc
  LINK core_model core_runtime net_resp absl::status absl::statusor absl::strings Boost::headers)
