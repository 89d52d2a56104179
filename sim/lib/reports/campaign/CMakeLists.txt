# The reports of a campaign: an HTML page, a JUnit file, JSON, and the text summary.
set(out "${CMAKE_CURRENT_BINARY_DIR}")
paxosstore_embed_text(OUT "${out}/page_html.cc" NAME kCampaignTemplate FILES page.html)
paxosstore_embed_text(OUT "${out}/page_css.cc" NAME kCampaignStyle FILES ../templates/verdict.css page.css)
paxosstore_embed_text(OUT "${out}/junit_xml.cc" NAME kJUnitTemplate FILES junit.xml)
paxosstore_library(paxsim_campaign_reports
  SOURCES campaign_report.cc comparison.cc confidence.cc derived.cc fault_families.cc json.cc junit.cc known_failures.cc outputs.cc page.cc
    report_builder.cc text.cc verdict.cc "${out}/page_html.cc" "${out}/page_css.cc" "${out}/junit_xml.cc"
  LINK paxsim_reports paxsim_campaign paxsim_shrink Boost::headers nlohmann_json::nlohmann_json absl::str_format)
