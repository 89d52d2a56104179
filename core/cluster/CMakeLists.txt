paxosstore_library(core_cluster
  SOURCES declaration_record.cc declared_objects.cc held_groups.cc layout.cc member_change.cc members_object.cc object_gate.cc
    placement.cc route.cc
  LINK core_messages absl::inlined_vector absl::strings Boost::headers)
