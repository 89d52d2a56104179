add_compile_options(${PAXOSSTORE_BUILT_SOON})
paxosstore_protobuf(shard_proto shard.proto)
paxosstore_library(settings
  SOURCES field_reader.cc field_writer.cc old_names.cc shard_settings.cc text_file.cc
  LINK paxsim_units shard_proto storage_engines absl::function_ref absl::status absl::statusor)
