paxosstore_library(net_password_hash SOURCES password_hash.cc LINK core_streams absl::statusor crypt)
paxosstore_library(net_server PLANTED
  SOURCES admission.cc backup_commands.cc byte_queue.cc client_commands.cc cluster_commands.cc command_commands.cc
          config_commands.cc command_rights.cc connection_login.cc figures.cc flush_all.cc info.cc key_walk.cc
          keyspace_commands.cc legacy_relay.cc login_budget.cc member_commands.cc metrics.cc monitoring.cc object_walk.cc
          outbox.cc outcome.cc page_selector.cc reach.cc scan_cursor.cc script_cache.cc script_commands.cc
          server_command_table.cc shard_backend.cc slow_log.cc subscribers.cc subscriptions.cc users.cc
          channel_commands.cc command_guards.cc connection_blocking.cc count_sync.cc remote_counts.cc
          cluster_view.cc command_stats.cc connection_stats.cc metrics_page.cc metrics_text.cc stop_check.cc
  PLANTED_SOURCES connection.cc connection_drain.cc connection_output.cc fan_out.cc inbox.cc key_commands.cc key_scan.cc
          keyless_scripts.cc node_facts.cc permissions.cc relay.cc readiness.cc reply_queue.cc server.cc server_command.cc submit_all.cc
          script_messages.cc transaction.cc transaction_commands.cc connection_commands.cc user_limits.cc count_feed.cc publish.cc
  LINK core_forward core_model core_replica core_streams net_password_hash net_resp net_transport storage_engines absl::btree
          absl::flat_hash_map absl::str_format absl::strings Boost::headers spdlog::spdlog)
