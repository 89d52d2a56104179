paxosstore_library(core_model PLANTED
  SOURCES command.cc command_table.cc cursor.cc datum.cc element_name.cc errors.cc glob.cc list_span.cc
    member_range.cc number.cc object_dump.cc object_state.cc options.cc pop_options.cc rank_index.cc rebuild.cc reply.cc
    reply_codec.cc scattered.cc score.cc seed.cc sources.cc stream_id.cc stream_lag.cc stream_options.cc
    table_codec.cc table_errors.cc table_options.cc table_schema.cc whole_state.cc commands/bitfields.cc
    commands/bits.cc commands/comparing.cc commands/counters.cc commands/dumping.cc commands/expiry.cc
    commands/hashes_read.cc commands/inspecting.cc commands/keys.cc commands/lcs.cc commands/lists_read.cc
    commands/renaming.cc commands/scripts.cc commands/sets_read.cc commands/sorted_set_algebra.cc
    commands/sorted_set_ranges.cc commands/sorted_sets_read.cc commands/sorted_sets_write.cc commands/sorting.cc
    commands/stream_claims.cc commands/stream_infos.cc commands/streams_read.cc commands/strings_read.cc
    commands/tables_read.cc script/lua_bits.cc script/lua_json.cc script/lua_library.cc script/lua_matcher.cc
    script/lua_msgpack.cc script/lua_patterns.cc script/lua_redis.cc script/lua_state.cc script/lua_values.cc
    script/script.cc script/shebang.cc
  PLANTED_SOURCES collection.cc key_table.cc keyspace.cc list.cc open_table.cc sorted_set.cc stream.cc
    stream_group.cc commands/hashes_write.cc commands/lists_write.cc commands/set_algebra.cc commands/sets_write.cc
    commands/stream_groups.cc commands/streams_write.cc commands/strings_write.cc commands/tables_write.cc
  LINK core_base core_elements absl::btree absl::flat_hash_map absl::status absl::statusor absl::strings Boost::headers
    paxosstore::lua)
