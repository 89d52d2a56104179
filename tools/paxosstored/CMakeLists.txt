paxosstore_protobuf(paxosstored_config_proto config.proto)
target_link_libraries(paxosstored_config_proto PUBLIC shard_proto)
paxosstore_library(paxosstored_config
  SOURCES config.cc machine_memory.cc secret_file.cc
  LINK core_base core_replica net_password_hash net_transport paxosstored_config_proto settings)
paxosstore_commit(paxosstored_commit)
paxosstore_library(paxosstored_version SOURCES version.cc LINK storage_log paxosstored_commit)
target_compile_definitions(paxosstored_version PUBLIC PAXOSSTORE_VERSION="${PROJECT_VERSION}")
paxosstore_library(paxosstored_identity SOURCES data_identity.cc folder_format.cc shard_owner.cc small_file.cc
  LINK paxosstored_config storage_log spdlog::spdlog)
paxosstore_library(paxosstored_node
  SOURCES address_book.cc node.cc shard_host.cc shard_news.cc shard_peers.cc
  LINK core_forward core_replica net_loop net_server net_transport paxosstored_config paxosstored_identity paxosstored_version storage storage_posix
    spdlog::spdlog)
add_executable(paxosstored main.cc)
target_link_libraries(paxosstored PRIVATE net_password_hash paxosstored_node tools_command_line paxosstore::warnings)
paxosstore_use_jemalloc(paxosstored)
