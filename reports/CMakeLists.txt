add_compile_options(${PAXOSSTORE_BUILT_SOON})
paxosstore_library(reports PLANTED
  SOURCES check_page.cc check_report.cc check_text.cc html.cc time_line_svg.cc units.cc text_summary.cc
  LINK sim_check sim_run absl::str_format absl::strings)
add_subdirectory(campaign)
add_subdirectory(trace)
add_subdirectory(real)
