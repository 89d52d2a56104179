paxosstore_library(core_messages PLANTED
  SOURCES bundle.cc message.cc request.cc
  LINK core_elements core_paxoslog core_model)
