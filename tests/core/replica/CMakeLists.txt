# The tests of each part. They run with planted bugs too: see planted_bug_cases.h.
paxosstore_library(lone_replica
  SOURCES lone_replica.cc ../../conformance/engine/reference_engine.cc ../../conformance/engine/reference_view.cc
  LINK core_replica storage_machine)

paxosstore_test(core_replica_test
  SOURCES context/backlog_test.cc context/heartbeats_test.cc context/members_test.cc context/read_queries_test.cc
    context/unanimity_test.cc objects/objects_test.cc objects/read_answers_test.cc objects/resident_objects_test.cc
    context/repair_share_test.cc objects/resends_test.cc planted_bug_cases.cc planted_bugs_test.cc
  LIBRARIES lone_replica
  LABELS unit)
add_subdirectory(protocol)
add_subdirectory(repair)
add_subdirectory(elements)
add_subdirectory(requests)
