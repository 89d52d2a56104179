paxosstore_library(sim_reference
  SOURCES call.cc commands.cc expiry.cc hashes.cc keys.cc lists.cc reference.cc scripts.cc sets.cc
    sorted_sets.cc state.cc streams.cc strings.cc tables.cc
  LINK core_base)
