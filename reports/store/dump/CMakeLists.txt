paxosstore_library(reports_store_dump
  SOURCES node_text.cc
  LINK paxsim_reports sim_probe sim_store_trace sim_world absl::str_format absl::strings)
