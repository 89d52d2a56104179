add_compile_options(${PAXOSSTORE_BUILT_SOON})
set(gdb_script "${CMAKE_CURRENT_BINARY_DIR}/gdb_script.cc")
paxosstore_embed_text(OUT "${gdb_script}" NAME kGdbScript FILES gdb_printers.py gdb_stops.py)
paxosstore_library(paxsim_commands
  SOURCES compare_command.cc
    failure_files.cc hooks.cc main.cc replay_command.cc run_command.cc run_flags.cc shrink_command.cc trace_output.cc
    campaign/campaign_command.cc campaign/flags.cc campaign/kept_failures.cc campaign/merge_command.cc campaign/runner.cc
    campaign/stored_runs.cc
    debug_command.cc time_limit.cc version.cc why_command.cc why_text.cc "${gdb_script}"
  LINK net_node_commit core_units net_console reports reports_campaign reports_trace sim_campaign sim_os sim_shrink tools_command_line
    nlohmann_json::nlohmann_json absl::flat_hash_map absl::flat_hash_set absl::str_format absl::strings)
set_source_files_properties(version.cc PROPERTIES COMPILE_DEFINITIONS PAXSIM_VERSION="${PROJECT_VERSION}")
