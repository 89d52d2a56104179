paxosstore_protobuf(sim_guest_proto guest.proto)
target_link_libraries(sim_guest_proto PUBLIC shard_proto)
paxosstore_library(sim_guest
  SOURCES guest_node.cc guest_process.cc guest_replica.cc guests.cc pipe.cc remote_runtime.cc shared_boxes.cc
    simulator_link.cc terms.cc
  LINK core_wire settings sim_guest_proto sim_oracles sim_replica absl::cleanup absl::flat_hash_map)
