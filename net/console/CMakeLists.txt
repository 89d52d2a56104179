paxosstore_library(net_console SOURCES progress_line.cc LINK absl::str_format)
