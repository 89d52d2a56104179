add_compile_options(${PAXOSSTORE_BUILT_SOON})
paxosstore_library(paxsim_trace
  SOURCES causes.cc recorder.cc story.cc story_focus.cc story_text.cc trace_lines.cc
  LINK paxsim_faults absl::str_format absl::strings)
