paxosstore_library(bench_load
  SOURCES load_connection.cc driver.cc etcd_dialect.cc options.cc latency_recorder.cc report.cc resp_dialect.cc workload.cc
  LINK core_base net_etcd net_resp absl::function_ref absl::status absl::statusor absl::str_format paxsim_command_line
       nlohmann_json::nlohmann_json)

add_executable(paxosstore-load main.cc)
target_link_libraries(paxosstore-load PRIVATE bench_load paxosstore::warnings)
