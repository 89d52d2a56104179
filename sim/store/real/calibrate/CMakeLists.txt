add_compile_options(${PAXOSSTORE_BUILT_SOON})
paxosstore_library(sim_calibrate
  SOURCES disk_calibration.cc play_sources.cc link_trial.cc play.cc possible_fates.cc real_exchanges.cc recorded_device.cc volume.cc
  LINK net_asio net_system net_transport storage storage_posix paxsim_base paxsim_os sim_real paxosstore::fuse3)
