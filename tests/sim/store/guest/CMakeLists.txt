paxosstore_test(sim_guest_test
  SOURCES guests_test.cc
  LIBRARIES sim_guest sim_store_run LABELS scenario)
add_executable(silent_guest silent_guest.cc)
paxosstore_precompile(silent_guest)
target_link_libraries(silent_guest PRIVATE sim_guest absl::strings)
target_compile_definitions(sim_guest_test PRIVATE
  PAXSIM_GUEST="$<TARGET_FILE:paxsim-guest>" SILENT_GUEST="$<TARGET_FILE:silent_guest>")
add_dependencies(sim_guest_test paxsim-guest silent_guest)

# This build has a bug, and the other one, which the nodes begin with, has none.
paxosstore_test(sim_two_builds_test
  SOURCES two_builds_test.cc
  LIBRARIES scenarios sim_guest sim_store_run LABELS scenario)
add_executable(older_guest older_guest.cc)
paxosstore_precompile(older_guest)
target_link_libraries(older_guest PRIVATE sim_guest)
target_compile_definitions(sim_two_builds_test PRIVATE
  PAXSIM_GUEST="$<TARGET_FILE:paxsim-guest>" OLDER_GUEST="$<TARGET_FILE:older_guest>")
add_dependencies(sim_two_builds_test paxsim-guest older_guest)
