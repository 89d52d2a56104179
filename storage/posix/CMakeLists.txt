paxosstore_library(storage_posix
  SOURCES posix_disk.cc posix_error.cc posix_file.cc read_threads.cc sync_threads.cc
  LINK core_base absl::status absl::statusor Threads::Threads)
