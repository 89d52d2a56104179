paxosstore_library(reports_made_trace SOURCES made_trace.cc program_traces.cc LINK core_base)
paxosstore_test(trace_page_test
  SOURCES note_ends_test.cc page_test.cc perfetto_test.cc trace_json_test.cc
  LIBRARIES paxsim_trace_reports reports_made_trace LABELS unit)

add_executable(write_trace_pages write_pages.cc)
target_link_libraries(write_trace_pages PRIVATE paxsim_trace_reports reports_made_trace paxosstore::warnings)
set_target_properties(write_trace_pages PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/tests")
add_dependencies(tests_reports write_trace_pages)

# Whole pages, as strict XML.
add_test(NAME trace_page_xml_test
  COMMAND Python3::Interpreter "${CMAKE_CURRENT_SOURCE_DIR}/page_xml_test.py" $<TARGET_FILE:write_trace_pages>
  WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
set_tests_properties(trace_page_xml_test PROPERTIES LABELS "unit;reports" TIMEOUT ${SECONDS_120})

# In headless Chromium; skipped where there is none (tools/setup --browser).
foreach(name IN ITEMS page_browser_test program_browser_test)
  add_test(NAME trace_${name}
    COMMAND Python3::Interpreter "${CMAKE_CURRENT_SOURCE_DIR}/${name}.py" $<TARGET_FILE:write_trace_pages>
    WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
  set_tests_properties(trace_${name} PROPERTIES LABELS "unit;reports" TIMEOUT ${SECONDS_300} SKIP_RETURN_CODE 77)
endforeach()
# One case draws a real run.
add_dependencies(tests_reports paxsim)
set_property(TEST trace_page_browser_test APPEND PROPERTY ENVIRONMENT PAXSIM=$<TARGET_FILE:paxsim>)
