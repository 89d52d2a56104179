paxosstore_library(sim_system
  SOURCES computer.cc folder_disk.cc sim_file_system.cc sim_loop.cc sim_system.cc sim_tls.cc threads.cc
  LINK sim_process absl::cleanup absl::strings)
