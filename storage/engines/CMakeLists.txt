# Several engines behind one face, chosen by the names of objects.
paxosstore_library(storage_engines
  SOURCES empty_ranges.cc engine_kind.cc engine_set.cc
  LINK core_elements core_base absl::status absl::statusor)
