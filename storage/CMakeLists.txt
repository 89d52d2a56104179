paxosstore_count_coverage()

add_subdirectory(posix)
add_subdirectory(log)
add_subdirectory(entries)
add_subdirectory(engines)
add_subdirectory(engine_log)
add_subdirectory(bitcask)
add_subdirectory(main_delta)
add_subdirectory(lsm)
add_subdirectory(inspect)

# The entry point of storage/: this library opens a shard's stores on a Disk.
paxosstore_library(storage
  SOURCES open.cc stores.cc
  LINK storage_engines storage_bitcask storage_lsm storage_main_delta storage_entries storage_log core_elements
    core_base)
