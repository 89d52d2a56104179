paxosstore_test(sim_explore_test
  SOURCES explorer_test.cc
  LIBRARIES sim_explore
  LABELS unit)
# Two million states.
add_test(NAME sim_explore_lost_disk_nightly COMMAND paxsim explore --unanimous --lost-disks 1 --states-max 3000000 CONFIGURATIONS Nightly)
set_tests_properties(sim_explore_lost_disk_nightly PROPERTIES LABELS "nightly;sim" TIMEOUT ${SECONDS_1800})
