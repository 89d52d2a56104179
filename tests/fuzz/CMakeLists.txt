# All targets in one program; see README.md.
add_executable(fuzz_test
    bitcask/hint_fuzz.cc bitcask/op_fuzz.cc bitcask/record_fuzz.cc bitcask/segment_fuzz.cc bitcask/segment_header_fuzz.cc
    core/declarations_fuzz.cc core/script_fuzz.cc core/value_fuzz.cc
    log/hint_fuzz.cc log/record_fuzz.cc
    lsm/block_fuzz.cc lsm/manifest_fuzz.cc lsm/record_fuzz.cc lsm/stored_block_fuzz.cc lsm/table_fuzz.cc
    main_delta/block_fuzz.cc main_delta/group_fuzz.cc main_delta/log_record_fuzz.cc main_delta/run_fuzz.cc
    net/resp_fuzz.cc net/tls_fuzz.cc net/wire_fuzz.cc)
paxosstore_precompile(fuzz_test)
target_link_libraries(fuzz_test PRIVATE core_elements core_model core_paxoslog core_replica net_asio_tls net_tls net_resp core_wire sim_probe
  storage_bitcask storage_entries storage_log storage_lsm storage_main_delta paxosstore::warnings)
set_target_properties(fuzz_test PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/tests")
if(PAXOSSTORE_LIBFUZZER)
  target_sources(fuzz_test PRIVATE guided.cc)
  target_link_options(fuzz_test PRIVATE -fsanitize=fuzzer)
else()
  target_sources(fuzz_test PRIVATE driver.cc)
  add_test(NAME fuzz_test COMMAND fuzz_test)
  set_tests_properties(fuzz_test PROPERTIES LABELS "property;fuzz" TIMEOUT ${SECONDS_300})
  add_test(NAME guided_fuzz_test CONFIGURATIONS Nightly COMMAND "${CMAKE_SOURCE_DIR}/tools/fuzz" --time 5)
  set_tests_properties(guided_fuzz_test PROPERTIES LABELS nightly TIMEOUT ${SECONDS_1800} RUN_SERIAL ON)
endif()
