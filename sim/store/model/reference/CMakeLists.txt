paxosstore_library(sim_reference
  SOURCES bits.cc call.cc commands.cc dumps.cc expiry.cc hashes.cc keys.cc lists.cc options.cc
    reference.cc replies.cc samples.cc scripts.cc sets.cc sorted_sets.cc sorting.cc state.cc
    stream_groups.cc stream_infos.cc streams.cc strings.cc tables.cc
  LINK core_base)
