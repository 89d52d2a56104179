# The Bitcask engine.
paxosstore_library(storage_bitcask PLANTED
  SOURCES bitcask_engine.cc bitcask_invariants.cc bitcask_reading.cc block_cache.cc directory_loading.cc
    element_index.cc folded_batch.cc hint_entry.cc loader.cc log.cc record_writer.cc segment_scan.cc snapshot.cc
    value_reader.cc
  PLANTED_SOURCES copier.cc directory.cc hint.cc hint_writer.cc segment_merger.cc record.cc salvager.cc
  LINK core_elements storage_engine_log storage_log core_base core_runtime absl::btree absl::flat_hash_set absl::hash
    absl::status absl::statusor)
