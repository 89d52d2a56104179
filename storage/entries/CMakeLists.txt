paxosstore_library(storage_entries
  SOURCES cleaner.cc directory.cc hint_format.cc hint_reader.cc hint_writer.cc log_entry_store.cc
    memory_file.cc replay.cc slot_summaries.cc state_record.cc value_record.cc
  LINK core_paxoslog storage_log core_base core_paxos absl::btree absl::flat_hash_map absl::flat_hash_set absl::hash absl::status
    absl::statusor Boost::headers)
