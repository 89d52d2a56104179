paxosstore_library(core_paxoslog
  SOURCES configuration.cc default_object.cc entry_store.cc fingerprint.cc object_log.cc
    request_window.cc row_rules.cc
  LINK core_paxos core_base absl::inlined_vector)
