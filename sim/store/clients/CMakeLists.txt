paxosstore_library(sim_store_clients
  SOURCES resp_clients.cc store_client.cc resp/blocking.cc resp/connection.cc resp/floods.cc resp/ledgers.cc resp/messages.cc
    resp/node_questions.cc resp/own_keys.cc resp/replies.cc resp/resp_call.cc resp/resp_client.cc resp/slow_readers.cc
    resp/subscriber_counts.cc resp/connection_model.cc resp/conversation.cc resp/database_model.cc resp/frame.cc
    resp/audit.cc resp/audit_keys.cc resp/audit_limits.cc resp/audit_outages.cc resp/audit_statistics.cc resp/audit_syntax.cc
  SEPARATE cancelled_wait.cc shard_call.cc shard_client.cc
  LINK core_model paxsim_endpoints net_resp net_tls_stream sim_history sim_workload absl::str_format absl::strings)
