paxosstore_library(core_messages
  SOURCES bundle.cc message.cc request.cc
  LINK core_elements core_paxoslog core_model)
