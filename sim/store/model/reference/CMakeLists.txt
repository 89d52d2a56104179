set(libraries "${CMAKE_CURRENT_BINARY_DIR}/script_libraries.cc")
paxosstore_embed_text(OUT "${libraries}" NAME kScriptLibraries NAMESPACE paxosstore::sim::reference
  FILES script_libraries.lua)
paxosstore_library(sim_reference
  SOURCES bits.cc call.cc commands.cc dumps.cc expiry.cc hashes.cc keys.cc lists.cc options.cc
    reference.cc replies.cc samples.cc scripts.cc sets.cc sorted_sets.cc sorting.cc state.cc
    stream_groups.cc stream_infos.cc streams.cc strings.cc tables.cc
  SEPARATE interpreter.cc "${libraries}"
  LINK core_base paxosstore::lua)
