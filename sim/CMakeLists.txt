paxosstore_library(sim_base PLANTED
  SOURCES kernel/buggify.cc kernel/decisions.cc kernel/determinism_hash.cc kernel/event_queue.cc kernel/sim_clock.cc disk/sim_disk.cc disk/sim_disk_damage.cc
    disk/sim_disk_directory.cc disk/sim_disk_file.cc disk/sim_disk_pages.cc disk/sim_disk_remains.cc disk/sim_disk_syncs.cc disk/sim_disk_writeback.cc
    kernel/sim_executor.cc kernel/sim_random.cc
  PLANTED_SOURCES disk/sim_disk_crash.cc network/sim_network.cc
  LINK core_runtime absl::btree absl::flat_hash_map absl::function_ref absl::inlined_vector absl::status absl::statusor
    paxosstore::isal)
add_subdirectory(machines)
add_subdirectory(streams)
add_subdirectory(faults)
add_subdirectory(trace)
add_subdirectory(check)
add_subdirectory(store/reference)
add_subdirectory(store/history)
add_subdirectory(store/oracles)
add_subdirectory(store/shadow)
add_subdirectory(store/replica)
add_subdirectory(store/guest)
add_subdirectory(store/world)
add_subdirectory(store/monitors)
add_subdirectory(store/probe)
add_subdirectory(store/workload)
add_subdirectory(store/faults)
add_subdirectory(store/trace)
add_subdirectory(store/run)
add_subdirectory(shrink)
add_subdirectory(process)
add_subdirectory(test)
add_subdirectory(store/explore)
add_subdirectory(os)
add_subdirectory(campaign)
add_subdirectory(store/bugs)
add_subdirectory(store/real)
add_subdirectory(calibrate)
