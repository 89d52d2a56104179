add_compile_options(${PAXOSSTORE_BUILT_SOON})
# Writes and reads the histories of our runs in our own file format.
paxosstore_library(sim_history_file
  SOURCES bytes_json.cc history_reader.cc history_writer.cc reply_json.cc
  LINK sim_history core_replica absl::flat_hash_map absl::status absl::statusor absl::strings
    nlohmann_json::nlohmann_json)
