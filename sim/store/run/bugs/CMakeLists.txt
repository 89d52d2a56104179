add_compile_options(${PAXOSSTORE_BUILT_SOON})
# The table of planted bugs is compiled in, because a campaign needs the detection rates of the bugs that it uses as
# canaries.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS table.json)
file(READ table.json PAXOSSTORE_BUG_TABLE)
configure_file(table_json.cc.in bug_table_json.cc @ONLY)

paxosstore_library(sim_bugs
  SOURCES canary.cc measurement.cc seed_search.cc table.cc trial.cc
    "${CMAKE_CURRENT_BINARY_DIR}/bug_table_json.cc"
  LINK paxsim_campaign sim_store_subject nlohmann_json::nlohmann_json absl::str_format absl::strings)
