# What a campaign found: its page, its JUnit file, its JSON, its last words.
paxosstore_library(reports_campaign PLANTED
  SOURCES campaign_report.cc confidence.cc derived.cc fault_families.cc json.cc junit.cc markup.cc page.cc
    page_canaries.cc page_coverage.cc page_failures.cc page_faults.cc page_repeat.cc page_scenarios.cc
    page_sometimes.cc page_style.cc page_verdict.cc page_waits.cc text.cc verdict.cc
    known_failures.cc outputs.cc report_builder.cc
  LINK reports sim_bugs sim_campaign sim_run sim_shrink Boost::headers nlohmann_json::nlohmann_json absl::str_format)
