add_subdirectory(host)
add_subdirectory(settings)
paxosstore_protobuf(net_node_config_proto config.proto)
target_link_libraries(net_node_config_proto PUBLIC shard_proto)
paxosstore_library(net_node_config
  SOURCES config.cc machine_memory.cc secret_file.cc
  LINK core_base core_replica net_password_hash net_transport net_node_config_proto settings)
paxosstore_commit(net_node_commit)
paxosstore_library(net_node_version SOURCES version.cc LINK storage_log net_node_commit)
target_compile_definitions(net_node_version PUBLIC PAXOSSTORE_VERSION="${PROJECT_VERSION}")
paxosstore_library(net_node_identity SOURCES data_identity.cc directory_format.cc shard_owner.cc small_file.cc
  LINK net_node_config storage_log spdlog::spdlog)
paxosstore_library(net_node
  SOURCES address_book.cc node.cc node_shard.cc shard_log.cc shard_peers.cc
  LINK core_forward core_replica net_loop net_server net_shard_host net_transport net_node_config net_node_identity net_node_version storage storage_posix
    spdlog::spdlog)
