paxosstore_count_coverage()
paxosstore_library(paxosstored_program
  SOURCES program.cc
  LINK net_password_hash net_node paxsim_command_line absl::str_format spdlog::spdlog)
add_executable(paxosstored main.cc)
target_link_libraries(paxosstored PRIVATE paxosstored_program net_system paxosstore::warnings)
paxosstore_use_jemalloc(paxosstored)
