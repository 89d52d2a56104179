paxosstore_library(reports_real
  SOURCES real_campaign.cc summary.cc
  LINK reports reports_campaign scenarios sim_campaign sim_real absl::str_format absl::strings)
