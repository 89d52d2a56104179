add_compile_options(${PAXOSSTORE_BUILT_SOON})
paxosstore_library(sim_store_operator
  SOURCES application.cc cluster_changes.cc damaged_exports.cc data_folders.cc full_disk.cc key_batch.cc machine_setup.cc
    node_requests.cc operator_desk.cc passwords.cc procedure_steps.cc procedures.cc readiness_probes.cc reports.cc restarts.cc
    scrapes.cc slot_holders.cc slot_map.cc tls_changes.cc
  SEPARATE backups.cc key_space.cc
  LINK paxsim_endpoints net_client net_resp net_tls_stream paxsim_faults sim_store_nodes)
