# Elements: the parts of an object's state that a storage engine keeps.
paxosstore_library(core_elements
  SOURCES double_buffered_engine.cc element_batch.cc element_overlay.cc name_ranges.cc removed_run.cc
  LINK core_base absl::btree absl::status absl::statusor)
