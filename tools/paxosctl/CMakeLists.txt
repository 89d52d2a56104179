paxosstore_count_coverage()
add_compile_options(${PAXOSSTORE_BUILT_SOON})
# The whole tool is a library, so that the simulator can run it.
paxosstore_library(paxosctl_program
  SOURCES backup_command.cc backup_flags.cc client_commands.cc cluster_change_commands.cc cluster_join_commands.cc commands.cc
    engine_stats_command.cc export_command.cc health_command.cc log_dump_command.cc log_verify_command.cc output.cc program.cc
    import_command.cc move_keys_command.cc recover_command.cc recover_keys_command.cc restore_command.cc
  LINK core_files net_admin net_client net_node_version net_resp storage_inspect paxsim_command_line
    nlohmann_json::nlohmann_json absl::str_format absl::strings)
add_executable(paxosctl main.cc temporary_redis.cc)
target_compile_definitions(paxosctl PRIVATE BOOST_PROCESS_USE_STD_FS)
target_link_libraries(paxosctl PRIVATE paxosctl_program net_system Boost::headers paxosstore::warnings)
