paxosstore_test(core_model_test
  SOURCES command_table_test.cc dumping_test.cc expiry_test.cc glob_test.cc list_test.cc redis_replies_test.cc reply_test.cc
    layouts_test.cc scattered_test.cc script_test.cc sorted_set_test.cc
  LIBRARIES core_model
  LABELS unit)
paxosstore_test(core_model_property_test
  SOURCES collection_twin_test.cc lua_patterns_test.cc naive_twin_test.cc object_state_test.cc table_codec_test.cc
    table_index_test.cc
  LIBRARIES core_model rapidcheck
  LABELS property)
