paxosstore_library(core_base
  SOURCES codec.cc crc32c.cc slice_queue.cc slices.cc slots.cc
  LINK paxsim_runtime absl::status absl::statusor absl::strings paxosstore::isal)
