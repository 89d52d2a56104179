# Combines several storage engines behind one interface. The name of an object selects its engine.
paxosstore_library(storage_engines
  SOURCES empty_ranges.cc engine_kind.cc engine_set.cc
  LINK core_elements core_base absl::status absl::statusor)
