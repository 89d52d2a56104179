paxosstore_library(sim_process
  SOURCES blocking_streams.cc guard.cc node.cc process.cc show.cc
  LINK sim_streams sim_trace absl::cleanup absl::str_format Boost::headers ${CMAKE_DL_LIBS})
