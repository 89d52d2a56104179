paxosstore_library(net_resp
  SOURCES inline_request.cc protocol_line.cc reply_parser.cc reply_writer.cc request_parser.cc request_writer.cc
  LINK core_model)
