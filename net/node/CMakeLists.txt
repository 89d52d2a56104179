add_subdirectory(host)
add_subdirectory(settings)
paxosstore_protobuf(net_node_config_proto config.proto)
target_link_libraries(net_node_config_proto PUBLIC shard_proto)
paxosstore_library(net_node_config
  SOURCES config.cc listen_check.cc secret_file.cc
  LINK core_base core_files core_replica paxsim_endpoints net_password_hash net_transport net_node_config_proto settings absl::strings)
paxosstore_commit(net_node_commit STATIC paxosstore kCommit "${PROJECT_SOURCE_DIR}")
paxosstore_library(net_node_version SOURCES version.cc LINK storage_log net_node_commit)
target_compile_definitions(net_node_version PUBLIC PAXOSSTORE_VERSION="${PROJECT_VERSION}")
paxosstore_library(net_node_identity
  SOURCES data_identity.cc directory_format.cc shard_owner.cc
  LINK core_files net_node_config storage_log absl::str_format absl::strings spdlog::spdlog)
paxosstore_library(net_node
  SOURCES address_book.cc declaration_agreement.cc key_mover.cc node.cc node_shard.cc
  LINK core_files core_forward core_replica net_server net_shard_host net_transport net_node_config net_node_identity
    net_node_version storage spdlog::spdlog)
