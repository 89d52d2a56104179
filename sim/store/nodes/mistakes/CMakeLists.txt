add_compile_options(${PAXOSSTORE_BUILT_SOON})
paxosstore_library(sim_store_mistakes
  SOURCES bootstrap_ids.cc lost_data.cc machine_files.cc mistake.cc mistakes.cc second_processes.cc
    wrong_addresses.cc wrong_certificate.cc wrong_declarations.cc wrong_files.cc
    declared_keys.cc late_declaration.cc played_peers.cc setting_ranges.cc setups.cc spare_node.cc
    stranger_handshake.cc strangers.cc
  LINK core_wire net_node_config paxosstore::sodium paxsim_faults sim_store_nodes sim_store_operator)
