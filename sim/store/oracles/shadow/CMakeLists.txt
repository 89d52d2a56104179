paxosstore_library(sim_shadow
  SOURCES checked_engine.cc checked_log.cc checked_view.cc engine_reader.cc engine_shadow.cc log_listing.cc log_shadow.cc range_summaries.cc
    store_shadow.cc
  LINK sim_promise core_elements core_paxoslog paxsim_base)
