paxosstore_test(core_base_test
  SOURCES check_test.cc codec_test.cc crc32c_test.cc decision_test.cc fiber_test.cc ids_test.cc slots_test.cc
  LIBRARIES core_base absl::hash Boost::headers rapidcheck
  LABELS unit property)
