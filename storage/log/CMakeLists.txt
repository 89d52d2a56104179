paxosstore_library(storage_log
  SOURCES bad_sectors.cc entry_codec.cc file_format.cc format.cc format_negotiation.cc found_file.cc
    group_builder.cc group_reader.cc log_end.cc log_recovery.cc quarantine.cc record.cc salvage.cc
    segment_log.cc segment_reader.cc slot.cc slot_inventory.cc slot_pool.cc
    store_files.cc
  LINK core_base core_paxos Boost::headers absl::any_invocable absl::status absl::statusor absl::strings)
