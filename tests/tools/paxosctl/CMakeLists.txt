paxosstore_test(paxosctl_test
  SOURCES newest_objects_test.cc object_salvage_test.cc paxosctl_test.cc read_only_disk_test.cc real_shard.cc
  LIBRARIES paxosctl_program net_system storage_machine net_asio nlohmann_json::nlohmann_json
  LABELS unit tools)
target_compile_definitions(paxosctl_test PRIVATE PAXOSCTL_BINARY="$<TARGET_FILE:paxosctl>")
add_dependencies(paxosctl_test paxosctl)
