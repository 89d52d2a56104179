# The append-only log on which the Bitcask and Main/Delta engines are built.
paxosstore_library(storage_engine_log
  SOURCES careful_read.cc format.cc group_writer.cc inventory.cc segment_scan.cc segments.cc
  LINK storage_log core_base absl::btree absl::any_invocable absl::status absl::statusor)
