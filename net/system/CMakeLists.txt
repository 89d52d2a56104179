paxosstore_library(net_system
  SOURCES posix_file_system.cc read_only_disk.cc real_system.cc
  LINK core_base net_asio net_asio_tls storage_posix absl::status absl::statusor absl::strings paxosstore::sodium Threads::Threads)
