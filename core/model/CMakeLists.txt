paxosstore_library(core_model PLANTED
  SOURCES change_counts.cc
    command.cc command_table.cc cursor.cc datum.cc element_name.cc errors.cc glob.cc key_prefixes.cc lists/list_span.cc
    sorted_sets/member_range.cc number.cc object_dump.cc object_state.cc options.cc pop_options.cc sorted_sets/rank_index.cc rebuild.cc reply.cc
    reply_codec.cc scattered.cc sorted_sets/score.cc seed.cc sources.cc streams/stream_id.cc streams/stream_lag.cc streams/stream_options.cc
    tables/table_codec.cc tables/table_errors.cc tables/table_options.cc tables/table_schema.cc whole_state.cc strings/bitfields.cc
    strings/bits.cc commands/comparing.cc strings/counters.cc commands/dumping.cc commands/expiry.cc
    hashes/hashes_read.cc commands/inspecting.cc commands/keys.cc strings/lcs.cc lists/lists_read.cc
    commands/renaming.cc commands/scripts.cc sets/sets_read.cc sorted_sets/sorted_set_algebra.cc
    sorted_sets/sorted_set_ranges.cc sorted_sets/sorted_sets_read.cc sorted_sets/sorted_sets_write.cc commands/sorting.cc
    streams/stream_claims.cc streams/stream_infos.cc streams/streams_read.cc strings/strings_read.cc
    tables/tables_read.cc script/lua_bits.cc script/lua_json.cc script/lua_library.cc script/lua_matcher.cc
    script/lua_msgpack.cc script/lua_patterns.cc script/lua_redis.cc script/lua_state.cc script/lua_values.cc
    script/lua_struct.cc script/script_call.cc script/script_scans.cc attached_messages.cc script/shebang.cc
  PLANTED_SOURCES collection.cc key_table.cc key_versions.cc
    keyspace.cc lists/list.cc tables/open_table.cc sorted_sets/sorted_set.cc streams/stream.cc
    streams/stream_group.cc hashes/hashes_write.cc lists/lists_write.cc sets/set_algebra.cc sets/sets_write.cc
    streams/stream_groups.cc streams/streams_write.cc strings/strings_write.cc tables/tables_write.cc script/script.cc
  LINK core_base core_elements absl::btree absl::flat_hash_map absl::status absl::statusor absl::strings Boost::headers
    paxosstore::lua)
