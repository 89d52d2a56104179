paxosstore_test(sim_base_test
  SOURCES kernel/decisions_test.cc kernel/determinism_hash_test.cc kernel/event_queue_test.cc disk/sim_disk_crash_test.cc disk/sim_disk_damage_test.cc
    disk/sim_disk_remains_test.cc disk/sim_disk_test.cc
  LIBRARIES sim_world_base rapidcheck LABELS unit)
add_subdirectory(check)
add_subdirectory(store/history)
add_subdirectory(store/oracles)
add_subdirectory(store/world)
add_subdirectory(store/workload)
add_subdirectory(faults)
add_subdirectory(run)
add_subdirectory(store/guest)
add_subdirectory(store/probe)
add_subdirectory(store/properties)
add_subdirectory(shrink)
add_subdirectory(trace)
add_subdirectory(store/explore)
