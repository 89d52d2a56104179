add_compile_options(${PAXOSSTORE_BUILT_SOON})
# The table of planted bugs is compiled in, because canaries need its rates.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS bugs/table.json)
file(READ bugs/table.json PAXOSSTORE_BUG_TABLE)
configure_file(bugs/table_json.cc.in bug_table_json.cc @ONLY)

paxosstore_library(tools_paxsim_progress PLANTED SOURCES progress.cc LINK reports)
add_subdirectory(real)
add_subdirectory(calibrate)

# The command line, as a library that its tests share, and the program twice: as users run it, and with the planted bugs
# compiled in, which `paxsim bugs` hands over to.
paxosstore_library(tools_paxsim PLANTED
  SOURCES check_command.cc check_registers.cc check_store.cc dump_output.cc explore_command.cc failure_files.cc guest_flags.cc history_output.cc
    other_process.cc planted_sibling.cc replay_command.cc run_command.cc scenario_files.cc shrink_command.cc trace_output.cc
    replace_file.cc worker_pool.cc
    campaign/campaign.cc campaign/campaign_command.cc campaign/canary.cc campaign/digest.cc campaign/flags.cc campaign/header.cc
    campaign/kept_failures.cc campaign/known_failures.cc campaign/merge_command.cc campaign/one_run.cc campaign/outputs.cc
    campaign/report_builder.cc campaign/results_file.cc campaign/results_lines.cc campaign/rotation.cc campaign/runner.cc
    campaign/shard.cc
    bugs/bugs_command.cc bugs/document.cc bugs/hit_rates.cc bugs/measurement.cc bugs/seed_search.cc bugs/table.cc bugs/trial.cc
    "${CMAKE_CURRENT_BINARY_DIR}/bug_table_json.cc"
  LINK reports reports_campaign reports_trace scenarios sim_guest sim_check_formats sim_history_export sim_history_file sim_shrink
    tools_command_line tools_paxsim_progress nlohmann_json::nlohmann_json absl::flat_hash_map absl::flat_hash_set absl::str_format)
# Real nodes have no planted bugs. What they need is built without, and must not get into a binary that has some.
paxosstore_library(tools_paxsim_real_command
  SOURCES calibrate_command.cc real_campaign.cc real_command.cc
  LINK tools_paxsim tools_paxsim_calibrate tools_paxsim_real)
foreach(variant "" "_planted")
  add_executable(paxsim${variant} main.cc)
  target_link_libraries(paxsim${variant} PRIVATE tools_paxsim${variant} paxosstore::warnings)
  paxosstore_use_jemalloc(paxsim${variant})
endforeach()
target_link_libraries(paxsim PRIVATE tools_paxsim_real_command)
add_dependencies(paxsim paxsim_planted)
if(TARGET paxsim-machine)
  add_dependencies(paxsim paxsim-machine)
endif()
# With planted bugs and rare choices, so that a run may ask for them here too.
add_executable(paxsim-guest guest_main.cc)
target_link_libraries(paxsim-guest PRIVATE sim_guest_planted net_node_version paxosstore::warnings)
add_dependencies(paxsim paxsim-guest)
