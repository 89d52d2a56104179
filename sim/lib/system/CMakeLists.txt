paxosstore_library(paxsim_system
  SOURCES computer.cc sim_file_system.cc sim_system.cc sim_tls.cc threads.cc
  LINK paxsim_process absl::cleanup absl::strings)
