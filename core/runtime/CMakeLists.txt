paxosstore_library(core_files SOURCES files.cc LINK core_base)
