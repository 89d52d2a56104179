add_compile_options(${PAXOSSTORE_BUILT_SOON})
set(gdb_script "${CMAKE_CURRENT_BINARY_DIR}/gdb_script.cc")
paxosstore_embed_text(OUT "${gdb_script}" NAME kGdbScript FILES gdb_printers.py gdb_stops.py)
paxosstore_commit(paxsim_own_commit STATIC paxsim kCommit "${PROJECT_SOURCE_DIR}")
paxosstore_library(paxsim_commands
  SOURCES compare_command.cc
    failure_files.cc hooks.cc main.cc replay_command.cc run_command.cc run_flags.cc shrink_command.cc trace_output.cc
    campaign/campaign_command.cc campaign/flags.cc campaign/kept_failures.cc campaign/merge_command.cc
    campaign/stored_runs.cc
    debug_command.cc time_limit.cc version.cc why_command.cc "${gdb_script}"
  LINK paxsim_own_commit paxsim_units paxsim_progress_line paxsim_reports paxsim_campaign_reports paxsim_trace_reports paxsim_campaign paxsim_os paxsim_shrink paxsim_command_line
    nlohmann_json::nlohmann_json absl::flat_hash_map absl::flat_hash_set absl::str_format absl::strings)
set_source_files_properties(version.cc PROPERTIES COMPILE_DEFINITIONS PAXSIM_VERSION="${PROJECT_VERSION}")
