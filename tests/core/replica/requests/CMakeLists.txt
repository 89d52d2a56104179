paxosstore_test(core_replica_requests_test
  SOURCES deadlines_test.cc evaluator_test.cc expiry_test.cc change_watch_test.cc object_listing_test.cc planted_bugs_test.cc reader_test.cc
    long_writes_test.cc request_queue_test.cc requests_test.cc serving_replica.cc waiting_test.cc writer_test.cc
    delegation_test.cc fairness_test.cc held_answers_test.cc load_limit_test.cc watch_test.cc ../planted_bug_cases.cc
  LIBRARIES lone_replica LABELS unit)
