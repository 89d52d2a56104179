paxosstore_protobuf(core_wire_proto wire.proto)
paxosstore_library(core_wire
  SOURCES codec.cc forward_items.cc frame.cc frequent_messages.cc message_bytes.cc message_from_wire.cc message_to_wire.cc
  LINK core_messages core_paxoslog core_base core_model core_paxos absl::status absl::statusor core_wire_proto)
