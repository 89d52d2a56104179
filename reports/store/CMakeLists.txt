paxosstore_library(reports_store SOURCES run_summary.cc LINK paxsim_reports sim_store_subject absl::str_format)
