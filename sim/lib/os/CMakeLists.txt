add_compile_options(${PAXOSSTORE_BUILT_SOON})
paxosstore_library(paxsim_os
  SOURCES os.cc replace_file.cc
  LINK paxsim_runtime absl::status absl::statusor Boost::headers Threads::Threads)
