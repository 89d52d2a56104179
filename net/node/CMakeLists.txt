add_subdirectory(host)
add_subdirectory(settings)
paxosstore_protobuf(net_node_config_proto config.proto)
target_link_libraries(net_node_config_proto PUBLIC shard_proto)
paxosstore_library(net_node_config PLANTED
  SOURCES config.cc listen_check.cc secret_file.cc user_settings.cc
  LINK core_base core_files core_replica core_streams net_password_hash net_transport net_node_config_proto settings absl::strings)
paxosstore_commit(net_node_commit STATIC kCommit)
paxosstore_library(net_node_version PLANTED SOURCES version.cc LINK storage_log net_node_commit)
foreach(variant "" _objects _planted)
  target_compile_definitions(net_node_version${variant} PUBLIC PAXOSSTORE_VERSION="${PROJECT_VERSION}")
endforeach()
paxosstore_library(net_node_identity PLANTED
  SOURCES directory_format.cc
  PLANTED_SOURCES data_identity.cc shard_owner.cc
  LINK core_files net_node_config storage_log absl::str_format absl::strings spdlog::spdlog)
paxosstore_library(net_node PLANTED
  SOURCES address_book.cc declaration_agreement.cc data_privacy.cc node_shard.cc shard_log.cc shard_peers.cc
  PLANTED_SOURCES declaration_checks.cc node.cc
  LINK core_files core_forward core_replica net_server net_shard_host net_transport net_node_config net_node_identity
    net_node_version storage spdlog::spdlog)
