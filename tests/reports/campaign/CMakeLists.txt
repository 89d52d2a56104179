add_library(campaign_samples STATIC samples.cc)
paxosstore_precompile(campaign_samples)
target_link_libraries(campaign_samples PUBLIC paxsim_campaign_reports PRIVATE paxsim_shrink sim_store_subject paxosstore::warnings)
add_executable(write_campaign_samples write_samples.cc)
paxosstore_precompile(write_campaign_samples)
target_link_libraries(write_campaign_samples PRIVATE campaign_samples paxosstore::warnings)
add_dependencies(tests_reports write_campaign_samples)

paxosstore_test(reports_campaign_test
  SOURCES confidence_test.cc coverage_test.cc failures_test.cc json_test.cc junit_test.cc page_test.cc text_test.cc
    report_builder_test.cc verdict_test.cc
  LIBRARIES campaign_samples nlohmann_json::nlohmann_json sim_bugs sim_store_subject LABELS unit)

# Every page and every JUnit file of the samples, by a strict parser.
add_test(NAME campaign_xml_test
  COMMAND Python3::Interpreter "${CMAKE_CURRENT_SOURCE_DIR}/campaign_xml_test.py" $<TARGET_FILE:write_campaign_samples>
  WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
set_tests_properties(campaign_xml_test PROPERTIES LABELS "unit;reports" TIMEOUT ${SECONDS_120})
