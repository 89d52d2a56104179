paxosstore_library(storage_log PLANTED
  SOURCES bad_sectors.cc file_format.cc format.cc found_file.cc group_reader.cc kept_codec.cc log_end.cc segment_log_planted_bugs.cc
    store_files.cc
  PLANTED_SOURCES chain_reader.cc entry_codec.cc format_negotiation.cc group_builder.cc quarantine.cc record.cc log_recovery.cc salvage.cc segment_log.cc segment_reader.cc slot.cc slot_inventory.cc slot_maker.cc slot_pool.cc
  LINK core_base core_paxos core_runtime Boost::headers absl::any_invocable absl::status absl::statusor absl::strings)
