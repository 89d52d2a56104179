paxosstore_library(sim_store_clients
  SOURCES blocking.cc caller.cc client.cc connection.cc conversations.cc end_checks.cc flood.cc job_ledger.cc
    key_ledger.cc limited_users.cc messages.cc misbehaviour.cc object_operations.cc own_keys.cc plan.cc planned_stop.cc replies.cc
    reply_checks.cc resp_clients.cc retries.cc scans.cc script_messages.cc server_commands.cc subscriber_counts.cc swarm_use.cc
  LINK core_model core_streams net_resp net_tls_stream sim_history sim_workload absl::str_format absl::strings)
