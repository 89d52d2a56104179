add_compile_options(${PAXOSSTORE_BUILT_SOON})
paxosstore_library(paxsim_campaign
  SOURCES campaign.cc catalogue.cc digest.cc header.cc other_process.cc results_file.cc results_lines.cc rotation.cc statistics.cc
  LINK paxsim_os paxsim_trace Boost::headers nlohmann_json::nlohmann_json absl::flat_hash_map absl::flat_hash_set absl::str_format
    absl::strings)
