add_compile_options(${PAXOSSTORE_BUILT_SOON})
paxosstore_protobuf(scenario_proto faults.proto properties.proto scenario.proto storage_limits.proto)
target_link_libraries(scenario_proto PUBLIC shard_proto)
paxosstore_library(scenarios
  SOURCES bind_events.cc bind_faults.cc bind_properties.cc
    bind_scenario.cc chance.cc
    inert_parts.cc loader.cc schedule_file.cc writer.cc
  LINK sim_explore sim_store_run scenario_proto settings absl::function_ref absl::status absl::statusor absl::strings)
# paxsim looks for a scenario name such as `steady` in ./scenarios, and then in this source directory.
target_compile_definitions(scenarios PUBLIC "PAXOSSTORE_SCENARIOS_DIR=\"${CMAKE_CURRENT_SOURCE_DIR}\"")
