paxosstore_library(core_base PLANTED
  SOURCES check.cc codec.cc crc32c.cc fiber.cc slots.cc
  PLANTED_SOURCES buggify.cc planted_bug.cc sometimes.cc
  LINK absl::status absl::statusor absl::strings Boost::context paxosstore::isal)
