add_compile_options(${PAXOSSTORE_BUILT_SOON})
paxosstore_library(sim_campaign
  SOURCES campaign.cc catalogue.cc digest.cc header.cc one_run.cc other_process.cc results_file.cc results_lines.cc rotation.cc
    campaign_shard.cc statistics.cc
  LINK sim_os sim_trace Boost::headers nlohmann_json::nlohmann_json absl::flat_hash_map absl::flat_hash_set absl::str_format
    absl::strings)
