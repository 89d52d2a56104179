paxosstore_library(paxsim_process
  SOURCES guard.cc node.cc process.cc show.cc
  LINK paxsim_streams paxsim_trace absl::cleanup absl::str_format Boost::headers ${CMAKE_DL_LIBS})
