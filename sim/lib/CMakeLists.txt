# Debian's GCC comes with libbacktrace. Without it, stacks have no source lines.
find_library(PAXOSSTORE_BACKTRACE backtrace HINTS ${CMAKE_CXX_IMPLICIT_LINK_DIRECTORIES})
if(PAXOSSTORE_BACKTRACE)
  set(backtrace ${PAXOSSTORE_BACKTRACE})
endif()
paxosstore_library(paxsim_base
  SOURCES disk/sim_disk.cc
    disk/sim_disk_file.cc disk/sim_disk_syncs.cc disk/sim_disk_writeback.cc
    kernel/judge.cc kernel/buggify.cc kernel/decisions.cc kernel/determinism_hash.cc kernel/event_queue.cc kernel/sim_executor.cc kernel/sim_random.cc
    network/sim_network.cc run/performance.cc
  LINK paxsim_runtime absl::btree absl::flat_hash_map absl::function_ref absl::inlined_vector absl::status absl::statusor
    absl::strings absl::symbolize ${backtrace} paxosstore::isal)
add_subdirectory(runtime)
add_subdirectory(machines)
add_subdirectory(streams)
add_subdirectory(faults)
add_subdirectory(trace)
add_subdirectory(check)
add_subdirectory(process)
add_subdirectory(system)
add_subdirectory(shrink)
add_subdirectory(test)
add_subdirectory(posix)
if(TARGET rapidcheck AND TARGET GTest::gtest)
  add_subdirectory(properties)
endif()
add_subdirectory(os)
add_subdirectory(campaign)
add_subdirectory(reports)
add_subdirectory(commands)
add_subdirectory(package)
