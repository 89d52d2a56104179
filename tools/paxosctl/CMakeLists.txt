add_compile_options(${PAXOSSTORE_BUILT_SOON})
find_library(PAXOSSTORE_HIREDIS hiredis REQUIRED)
# All but main, as a library that its tests share.
paxosstore_library(tools_paxosctl
  SOURCES backup_command.cc backup_file.cc backup_flags.cc restore_command.cc
    client_commands.cc commands.cc data_folder.cc engine_stats_command.cc export_command.cc gap_objects.cc
    group_health.cc health_command.cc log_dump_command.cc log_files.cc log_verify_command.cc new_cluster.cc newest_objects.cc
    node_info.cc output.cc read_only_disk.cc record_line.cc recover_command.cc recover_keys_command.cc replica_copy.cc segment_walk.cc
    cluster_change_commands.cc cluster_join_commands.cc cluster_mover.cc cluster_view.cc join_token.cc verify_log.cc
  LINK core_forward core_replica net_client net_loop paxosstored_config paxosstored_identity storage storage_posix tools_command_line
    "${PAXOSSTORE_HIREDIS}" nlohmann_json::nlohmann_json absl::str_format absl::strings)
add_executable(paxosctl main.cc)
target_link_libraries(paxosctl PRIVATE tools_paxosctl paxosstored_version paxosstore::warnings)
