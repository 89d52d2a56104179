add_compile_options(${PAXOSSTORE_BUILT_SOON})
paxosstore_library(storage_inspect
  SOURCES log_files.cc segment_walk.cc verify_log.cc
  LINK storage_entries storage_log absl::str_format absl::strings)
