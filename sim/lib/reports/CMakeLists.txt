add_compile_options(${PAXOSSTORE_BUILT_SOON})
set(out "${CMAKE_CURRENT_BINARY_DIR}")
paxosstore_embed_text(OUT "${out}/page_html.cc" NAME kPageTemplate FILES templates/page.html)
paxosstore_embed_text(OUT "${out}/page_css.cc" NAME kPageStyle FILES templates/page.css)
paxosstore_embed_text(OUT "${out}/check_html.cc" NAME kCheckTemplate FILES templates/check.html)
paxosstore_embed_text(OUT "${out}/check_css.cc" NAME kCheckStyle FILES templates/verdict.css templates/check.css)
paxosstore_embed_text(OUT "${out}/time_line.cc" NAME kTimeLineTemplate FILES templates/time_line.svg)
paxosstore_library(paxsim_reports
  SOURCES check_page.cc check_report.cc html.cc render.cc time_line_svg.cc units.cc text_summary.cc
    "${out}/page_html.cc" "${out}/page_css.cc" "${out}/check_html.cc" "${out}/check_css.cc" "${out}/time_line.cc"
  LINK paxsim_check paxsim_trace nlohmann_json::nlohmann_json absl::str_format absl::strings)
add_subdirectory(campaign)
add_subdirectory(trace)
