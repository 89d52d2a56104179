paxosstore_test(sim_probe_test
  SOURCES crash_image_test.cc power_cut_probe_test.cc shadow_test.cc
  LIBRARIES sim_probe sim_store_clients LABELS scenario)
paxosstore_test(sim_probed_bugs_test
  SOURCES planted_bugs_test.cc
  LIBRARIES sim_store_run LABELS scenario)
