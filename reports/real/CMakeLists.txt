paxosstore_library(reports_real
  SOURCES real_campaign.cc summary.cc
  LINK paxsim_reports paxsim_campaign_reports scenarios paxsim_campaign sim_real sim_store_subject absl::str_format absl::strings)
