paxosstore_library(sim_streams
  SOURCES connection.cc process_streams.cc segment.cc socket_table.cc stream_stack.cc
  LINK core_streams sim_machines absl::strings)
