add_compile_options(${PAXOSSTORE_BUILT_SOON})
paxosstore_library(paxsim_shrink
  SOURCES minimise.cc failure_case.cc failure_file.cc signature.cc neighbours.cc premises.cc shrink.cc why.cc
  LINK paxsim_trace absl::function_ref absl::statusor absl::str_format absl::strings nlohmann_json::nlohmann_json)
