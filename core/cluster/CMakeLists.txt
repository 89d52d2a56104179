paxosstore_library(core_cluster PLANTED
  SOURCES held_groups.cc route.cc
  PLANTED_SOURCES layout.cc member_change.cc members_object.cc placement.cc
  LINK core_messages absl::inlined_vector Boost::headers)
