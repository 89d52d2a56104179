paxosstore_test(settings_test
  SOURCES old_names_test.cc units_test.cc
  LIBRARIES settings net_node_config_proto LABELS unit)
