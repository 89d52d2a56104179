# The Bitcask engine.
paxosstore_library(storage_bitcask
  SOURCES bitcask_engine.cc bitcask_invariants.cc directory.cc
    element_index.cc hint.cc hint_entry.cc hint_writer.cc loader.cc log.cc record.cc
    record_writer.cc segment_merger.cc segment_scan.cc snapshot.cc value_reader.cc
  LINK core_elements storage_engine_log storage_log core_base absl::btree absl::flat_hash_set absl::hash
    absl::status absl::statusor)
