# The LSM-tree: a storage engine of sorted tables, merged in the background.
paxosstore_library(storage_lsm PLANTED
  SOURCES batch_writer.cc block.cc change_reader.cc compression.cc key.cc lsm_invariants.cc manifest_format.cc
    memtable.cc merging_cursor.cc object_directory.cc object_meta.cc record.cc lsm_recovery.cc salvage.cc snapshot.cc
    sstable.cc table_cursor.cc table_info.cc table_reader.cc version.cc
  PLANTED_SOURCES compaction_picker.cc compactor.cc core.cc damage.cc filter.cc flusher.cc lsm_engine.cc manifest.cc
    merge_job.cc purge.cc stored_block.cc table_writer.cc
  LINK storage_log core_elements core_base core_runtime paxosstore::lz4 paxosstore::zstd absl::any_invocable
    absl::btree absl::flat_hash_map absl::status absl::statusor)
