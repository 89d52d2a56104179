paxosstore_library(core_runtime
  SOURCES time.cc
  LINK core_base absl::any_invocable absl::str_format)
paxosstore_library(core_units SOURCES units.cc LINK absl::status absl::statusor)
paxosstore_library(core_streams SOURCES stream.cc LINK absl::any_invocable absl::status absl::statusor)
paxosstore_library(core_files SOURCES files.cc LINK absl::any_invocable absl::status absl::statusor)
