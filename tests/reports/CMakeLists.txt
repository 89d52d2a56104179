paxosstore_test(reports_test
  SOURCES check_page_test.cc check_text_test.cc html_test.cc render_test.cc time_line_svg_test.cc units_test.cc
  LIBRARIES paxsim_reports LABELS unit)

# Whole pages, as strict XML, from the program itself.
add_test(NAME check_page_xml_test
  COMMAND Python3::Interpreter "${CMAKE_CURRENT_SOURCE_DIR}/check_page_xml_test.py" $<TARGET_FILE:paxsim>
  WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
set_tests_properties(check_page_xml_test PROPERTIES LABELS "unit;reports" TIMEOUT ${SECONDS_120})
add_subdirectory(campaign)
add_subdirectory(trace)
add_subdirectory(store/dump)
