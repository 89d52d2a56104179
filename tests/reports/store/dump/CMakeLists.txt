paxosstore_test(store_dump_test
  SOURCES node_text_test.cc
  LIBRARIES reports_store_dump sim_store_run LABELS unit)
