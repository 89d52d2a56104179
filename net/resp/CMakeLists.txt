paxosstore_library(net_resp
  SOURCES protocol_line.cc reply_parser.cc reply_writer.cc request_parser.cc request_writer.cc
  LINK core_model)
