add_compile_options(${PAXOSSTORE_BUILT_SOON})
paxosstore_library(net_admin
  SOURCES backup_file.cc cluster_health.cc cluster_mover.cc cluster_view.cc data_directory.cc join_token.cc new_cluster.cc
    newest_objects.cc node_info.cc read_client.cc redis_url.cc remote_keys.cc remote_stream.cc replica_copy.cc restorer.cc
  SEPARATE object_salvage.cc
  LINK core_files core_forward net_client paxsim_progress_line net_node_config net_node_identity storage absl::str_format
    absl::strings paxosstore::zstd)
