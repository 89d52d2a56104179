add_compile_options(${PAXOSSTORE_BUILT_SOON})
find_library(PAXOSSTORE_HIREDIS hiredis REQUIRED)
paxosstore_library(net_admin
  SOURCES backup_file.cc cluster_mover.cc cluster_view.cc data_directory.cc group_health.cc join_token.cc new_cluster.cc
    newest_objects.cc node_info.cc read_only_disk.cc replica_copy.cc
  LINK core_forward net_loop net_node_config net_node_identity storage storage_posix "${PAXOSSTORE_HIREDIS}"
    absl::str_format absl::strings)
