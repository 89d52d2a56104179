paxosstore_library(reports_real
  SOURCES real_campaign.cc summary.cc
  LINK reports reports_campaign scenarios sim_campaign sim_real sim_store_subject absl::str_format absl::strings)
