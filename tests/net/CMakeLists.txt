paxosstore_test(net_resp_test
  SOURCES resp_property_test.cc resp_reply_test.cc resp_request_parser_test.cc
  LIBRARIES net_resp rapidcheck
  LABELS unit property)
# A program of its own: it watches every allocation.
paxosstore_test(net_resp_allocation_test
  SOURCES resp_allocation_test.cc
  LIBRARIES net_resp
  LABELS unit)
paxosstore_test(net_loop_test
  SOURCES asio_executor_test.cc
  LIBRARIES net_asio
  LABELS unit)
paxosstore_test(net_transport_test
  SOURCES cluster_secret_test.cc bootstrap_test.cc transport_test.cc
  LIBRARIES net_asio net_system net_transport core_replica
  LABELS unit)
paxosstore_test(net_server_test
  SOURCES commands_document_test.cc count_feed_test.cc relay_test.cc reply_queue_test.cc server_channels_test.cc server_commands_test.cc server_key_moves_test.cc server_keys_test.cc server_metrics_test.cc server_pipeline_test.cc server_scripts_test.cc
    batch_channel_test.cc server_budgets_test.cc server_overload_test.cc server_transactions_test.cc server_rights_test.cc server_users_test.cc
  LIBRARIES net_asio net_server net_system paxsim_system
  LABELS unit)
paxosstore_test(net_admin_test
  SOURCES admin_io_errors_test.cc cluster_health_test.cc
  LIBRARIES net_admin net_system paxsim_system
  LABELS unit)
add_subdirectory(settings)
