paxosstore_library(paxsim_streams
  SOURCES connection.cc process_streams.cc segment.cc socket_table.cc stream_stack.cc
  LINK paxsim_endpoints paxsim_machines absl::strings)
