# The tests of each part. They run with planted bugs too: see planted_bug_cases.h.
paxosstore_library(lone_replica PLANTED
  SOURCES lone_replica.cc ../../conformance/engine/reference_engine.cc ../../conformance/engine/reference_view.cc
  LINK core_replica storage_machine)

paxosstore_test(core_replica_test
  SOURCES backlog_test.cc objects_test.cc planted_bug_cases.cc planted_bugs_test.cc read_answers_test.cc read_queries_test.cc resident_objects_test.cc
  LIBRARIES lone_replica_planted
  LABELS unit)
add_subdirectory(protocol)
add_subdirectory(group)
add_subdirectory(elements)
add_subdirectory(requests)
