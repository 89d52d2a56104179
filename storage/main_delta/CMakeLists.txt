# The Main/Delta storage engine. See README.md and FORMAT.md in this directory.
paxosstore_library(storage_main_delta
  SOURCES block.cc changes.cc delta_layer.cc delta_log.cc delta_recovery.cc format.cc history.cc log_record.cc
    main_delta_engine.cc main_delta_invariants.cc main_file.cc main_part.cc main_store.cc merge_job.cc
    merger.cc object_table.cc reclaimer.cc run.cc source.cc table_view.cc tables.cc
  LINK storage_engine_log storage_log core_base core_elements absl::btree absl::any_invocable absl::status
    absl::statusor absl::strings)
