paxosstore_library(core_base
  SOURCES check.cc codec.cc crc32c.cc decision.cc fiber.cc planted_bug.cc slots.cc
  LINK absl::status absl::statusor absl::strings Boost::context paxosstore::isal)
# Users of the simulator library link the other files without this one.
set_source_files_properties(slots.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
