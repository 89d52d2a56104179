paxosstore_library(sim_world_base PLANTED
  SOURCES decisions.cc determinism_hash.cc event_queue.cc sim_clock.cc sim_disk.cc sim_disk_damage.cc
    sim_disk_directory.cc sim_disk_file.cc sim_disk_pages.cc sim_disk_remains.cc sim_disk_syncs.cc sim_disk_writeback.cc
    sim_executor.cc sim_random.cc
  PLANTED_SOURCES sim_disk_crash.cc sim_network.cc
  LINK core_runtime absl::btree absl::function_ref absl::inlined_vector absl::status absl::statusor
    paxosstore::isal)
add_subdirectory(check)
add_subdirectory(reference)
add_subdirectory(history)
add_subdirectory(oracles)
add_subdirectory(shadow)
add_subdirectory(replica)
add_subdirectory(guest)
add_subdirectory(world)
add_subdirectory(monitors)
add_subdirectory(probe)
add_subdirectory(workload)
add_subdirectory(faults)
add_subdirectory(trace)
add_subdirectory(run)
add_subdirectory(shrink)
add_subdirectory(explore)
