# The benchmark includes LevelDB and RocksDB if both are installed (tools/setup --bench). Otherwise it measures only our
# engines.
find_library(PAXOSSTORE_LEVELDB_LIBRARY leveldb)
find_library(PAXOSSTORE_ROCKSDB_LIBRARY rocksdb)

add_executable(paxosstore-bench-engines all_systems.cc main.cc measure.cc own_systems.cc)
target_link_libraries(paxosstore-bench-engines PRIVATE bench_load net_asio storage storage_posix paxsim_command_line
  nlohmann_json::nlohmann_json absl::str_format paxosstore::warnings)
if(PAXOSSTORE_LEVELDB_LIBRARY AND PAXOSSTORE_ROCKSDB_LIBRARY)
  target_sources(paxosstore-bench-engines PRIVATE rival_systems.cc)
  target_compile_definitions(paxosstore-bench-engines PRIVATE PAXOSSTORE_BENCH_RIVALS)
  target_link_libraries(paxosstore-bench-engines PRIVATE ${PAXOSSTORE_LEVELDB_LIBRARY} ${PAXOSSTORE_ROCKSDB_LIBRARY})
endif()
