paxosstore_test(core_paxos_test
  SOURCES
    instance_accept_test.cc
    instance_chosen_test.cc
    instance_merge_test.cc
    instance_unanimous_test.cc
    naive_instance.cc
    naive_twin_test.cc
    value_test.cc
  LIBRARIES core_paxos rapidcheck
  LABELS unit property)
