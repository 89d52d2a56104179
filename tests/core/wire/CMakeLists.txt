paxosstore_test(core_wire_test
  SOURCES codec_test.cc frame_test.cc frequent_messages_test.cc message_samples.cc
  LIBRARIES core_wire rapidcheck sim_same_message
  LABELS unit property)
