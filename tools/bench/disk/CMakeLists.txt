add_executable(paxosstore-bench-disk main.cc raw_sync.cc restart.cc store_writes.cc)
target_link_libraries(paxosstore-bench-disk PRIVATE bench_load net_asio storage storage_posix paxsim_command_line
                                                    paxosstore::warnings)
