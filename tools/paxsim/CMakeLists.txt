add_compile_options(${PAXOSSTORE_BUILT_SOON})
# The commands are a library, and the binary is built twice: paxsim without planted bugs, and paxsim_planted with them.
# `paxsim campaign` and `paxsim bugs` execute paxsim_planted, so tools/run builds only that binary before the store's
# first campaign.
paxosstore_library(tools_paxsim PLANTED
  SOURCES bugs_command.cc dump_output.cc explore_command.cc guest_flags.cc history_output.cc planted_sibling.cc
    scenario_files.cc store_hooks.cc store_subject.cc
  LINK paxsim_commands reports_store reports_store_dump scenarios sim_bugs sim_guest sim_history_export sim_history_file
    sim_store_subject tools_command_line net_console nlohmann_json::nlohmann_json absl::flat_hash_map absl::flat_hash_set
    absl::str_format)
# These commands do not need planted bugs. Their libraries are built without them, and must not be linked into
# paxsim_planted.
paxosstore_library(tools_paxsim_plain
  SOURCES calibrate_command.cc check_command.cc check_registers.cc check_store.cc real_command.cc
  LINK tools_paxsim reports_real sim_calibrate sim_check_formats sim_real)
foreach(variant "" "_planted")
  add_executable(paxsim${variant} main.cc)
  target_link_libraries(paxsim${variant} PRIVATE tools_paxsim${variant} paxosctl_program${variant} paxosstored_program${variant}
    paxosstore::warnings)
  paxosstore_precompile(paxsim${variant})
  paxosstore_use_jemalloc(paxsim${variant})
endforeach()
target_link_libraries(paxsim PRIVATE tools_paxsim_plain)
add_dependencies(paxsim paxsim_planted)
if(TARGET paxsim-machine)
  add_dependencies(paxsim paxsim-machine)
endif()
# paxsim-guest is built with planted bugs and buggify points, so that a run can enable them in guest nodes too.
add_executable(paxsim-guest guest_main.cc)
target_link_libraries(paxsim-guest PRIVATE sim_guest_planted net_node_version paxosstore::warnings)
add_dependencies(paxsim paxsim-guest)
