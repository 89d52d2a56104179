paxosstore_library(net_console SOURCES progress_line.cc LINK absl::any_invocable absl::statusor absl::str_format)
