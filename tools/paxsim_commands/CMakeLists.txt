add_compile_options(${PAXOSSTORE_BUILT_SOON})
paxosstore_library(paxsim_commands PLANTED
  SOURCES failure_files.cc hooks.cc main.cc replay_command.cc run_command.cc run_flags.cc shrink_command.cc trace_output.cc
    campaign/campaign_command.cc campaign/flags.cc campaign/kept_failures.cc campaign/merge_command.cc campaign/runner.cc
  LINK core_units net_console reports reports_campaign reports_trace sim_campaign sim_os sim_shrink tools_command_line
    nlohmann_json::nlohmann_json absl::flat_hash_map absl::flat_hash_set absl::str_format absl::strings)
