paxosstore_library(core_runtime PLANTED
  SOURCES time.cc
  LINK core_base absl::any_invocable absl::str_format)
paxosstore_library(core_units SOURCES units.cc LINK absl::status absl::statusor)
