add_compile_options(${PAXOSSTORE_BUILT_SOON})
paxosstore_library(tools_paxsim
  SOURCES bugs_command.cc calibrate_command.cc check_command.cc dump_output.cc
    explore_command.cc guest_flags.cc history_output.cc real_command.cc scenario_files.cc store_hooks.cc
    store_subject.cc
  LINK paxsim_commands reports_real reports_store reports_store_dump scenarios sim_bugs sim_calibrate paxsim_check_formats sim_guest
    sim_history_export sim_history_file sim_real sim_store_subject paxsim_command_line paxsim_progress_line nlohmann_json::nlohmann_json
    absl::flat_hash_map absl::flat_hash_set absl::str_format)
add_executable(paxsim main.cc)
target_link_libraries(paxsim PRIVATE tools_paxsim paxosctl_program paxosstored_program paxosstore::warnings)
paxosstore_precompile(paxsim)
paxosstore_use_jemalloc(paxsim)
if(TARGET paxsim-machine)
  add_dependencies(paxsim paxsim-machine)
endif()
add_executable(paxsim-guest guest_main.cc)
paxosstore_precompile(paxsim-guest)
target_link_libraries(paxsim-guest PRIVATE sim_guest net_node_version paxosstore::warnings)
add_dependencies(paxsim paxsim-guest)
