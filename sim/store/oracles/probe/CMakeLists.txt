paxosstore_library(sim_probe
  SOURCES crash_image.cc damage_probe.cc engine_costs.cc engine_damage.cc engine_host.cc
    engine_limits.cc engine_probe.cc engine_writer.cc image_damage.cc image_disk.cc
    image_recovery.cc inspection_probe.cc load_probe.cc log_probe.cc power_cut_probe.cc
  LINK sim_world storage storage_inspect)
