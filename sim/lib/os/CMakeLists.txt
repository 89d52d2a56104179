add_compile_options(${PAXOSSTORE_BUILT_SOON})
paxosstore_library(sim_os
  SOURCES host.cc program.cc replace_file.cc worker_pool.cc
  LINK core_base absl::status absl::statusor Boost::headers Threads::Threads)
