# The LSM-tree: a storage engine of sorted tables, merged in the background.
paxosstore_library(storage_lsm
  SOURCES batch_writer.cc block.cc compactor.cc core.cc damage.cc
    filter.cc flusher.cc key.cc lsm_engine.cc lsm_invariants.cc lsm_recovery.cc manifest.cc manifest_format.cc memtable.cc
    merge_job.cc merging_cursor.cc object_directory.cc purge.cc record.cc retention.cc snapshot.cc sstable.cc
    stored_block.cc table_cursor.cc table_info.cc table_reader.cc table_writer.cc version.cc
  LINK storage_log core_elements core_base paxosstore::lz4 paxosstore::zstd absl::any_invocable
    absl::btree absl::flat_hash_map absl::status absl::statusor)
