paxosstore_library(net_password_hash SOURCES password_hash.cc LINK paxsim_endpoints absl::statusor crypt)
paxosstore_library(net_server
  SOURCES admission.cc backup_commands.cc byte_queue.cc channel_commands.cc client_commands.cc cluster_commands.cc
    cluster_view.cc command_commands.cc command_guards.cc command_rights.cc command_stats.cc config_commands.cc connection.cc
    connection_commands.cc count_sync.cc fan_out.cc inbox.cc key_commands.cc key_scan.cc key_walk.cc keyless_scripts.cc
    keyspace_commands.cc login_budget.cc member_commands.cc metrics.cc metrics_page.cc monitoring.cc node_facts.cc
    object_walk.cc outbox.cc outcome.cc page_selector.cc permissions.cc publish.cc reach.cc relay.cc reply_queue.cc
    scan_cursor.cc script_cache.cc script_commands.cc server.cc server_command.cc server_command_table.cc slow_log.cc
    stop_check.cc submit_all.cc subscribers.cc subscriptions.cc transaction.cc transaction_commands.cc user_limits.cc users.cc
    client_memory.cc handshake_queue.cc key_move_commands.cc
  SEPARATE figures.cc info.cc metrics_text.cc readiness.cc shard_backend.cc
  LINK core_forward core_model core_replica paxsim_endpoints net_password_hash net_resp net_transport storage_engines absl::btree
          absl::flat_hash_map absl::str_format absl::strings Boost::headers spdlog::spdlog)
