paxosstore_library(paxsim_system
  SOURCES computer.cc folder_disk.cc sim_file_system.cc sim_loop.cc sim_system.cc sim_tls.cc threads.cc
  LINK paxsim_process absl::cleanup absl::strings)
