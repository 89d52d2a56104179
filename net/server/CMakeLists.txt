paxosstore_library(net_password_hash SOURCES password_hash.cc LINK absl::statusor crypt)
paxosstore_library(net_server
  SOURCES admission.cc backup_commands.cc byte_queue.cc channel_commands.cc client_commands.cc cluster_commands.cc
          command_commands.cc config_commands.cc connection.cc connection_commands.cc connection_drain.cc connection_login.cc
          fan_out.cc figures.cc flush_all.cc inbox.cc info.cc key_commands.cc key_scan.cc key_walk.cc keyspace_commands.cc
          keyless_scripts.cc legacy_relay.cc login_budget.cc member_commands.cc metrics.cc monitoring.cc node_facts.cc object_walk.cc outbox.cc
          outcome.cc page_selector.cc permissions.cc reach.cc relay.cc reply_queue.cc scan_cursor.cc script_cache.cc
          script_commands.cc
          server.cc server_command.cc server_command_table.cc shard_backend.cc slow_log.cc subscribers.cc subscriptions.cc
          transaction.cc transaction_commands.cc users.cc
  LINK core_forward core_model core_replica net_loop net_password_hash net_resp net_transport storage_engines absl::btree absl::flat_hash_map absl::str_format
       absl::strings Boost::headers spdlog::spdlog)
