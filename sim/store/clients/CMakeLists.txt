paxosstore_library(sim_store_clients
  SOURCES resp_clients.cc store_client.cc resp/blocking.cc resp/connection.cc resp/ledgers.cc resp/logins.cc resp/messages.cc
    resp/misbehaviour.cc resp/own_keys.cc resp/replies.cc resp/resp_call.cc resp/resp_client.cc resp/server_commands.cc
    resp/subscriber_counts.cc
  SEPARATE cancelled_wait.cc shard_call.cc shard_client.cc
  LINK core_model paxsim_endpoints net_resp net_tls_stream sim_history sim_workload absl::str_format absl::strings)
