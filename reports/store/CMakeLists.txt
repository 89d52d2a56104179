paxosstore_library(reports_store SOURCES run_summary.cc LINK reports sim_store_subject absl::str_format)
