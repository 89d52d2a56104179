paxosstore_library(core_cluster PLANTED
  SOURCES declaration_record.cc declared_objects.cc held_groups.cc route.cc
  PLANTED_SOURCES layout.cc member_change.cc members_object.cc object_gate.cc placement.cc
  LINK core_messages absl::inlined_vector absl::strings Boost::headers)
