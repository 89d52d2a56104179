paxosstore_test(sim_minimise_test
  SOURCES minimise_test.cc
  LIBRARIES paxsim_shrink rapidcheck LABELS unit)

# With planted bugs there is something to shrink.
paxosstore_test(sim_shrink_test
  SOURCES shrink_test.cc
  LIBRARIES sim_store_subject LABELS scenario)
