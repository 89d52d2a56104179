paxosstore_library(sim_store_nodes
  SOURCES cluster_status.cc no_secrets.cc node_certificates.cc node_cluster.cc node_damage.cc node_file.cc node_replicas.cc
  LINK sim_history paxsim_system sim_world net_node_config_proto settings crypt)
