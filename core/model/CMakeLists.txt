paxosstore_library(core_model
  SOURCES attached_messages.cc change_counts.cc collection.cc command.cc command_table.cc cursor.cc datum.cc element_name.cc
    errors.cc glob.cc key_prefixes.cc key_table.cc key_versions.cc keyspace.cc move_marker.cc number.cc object_dump.cc object_state.cc
    options.cc rebuild.cc reply.cc scattered.cc seed.cc sources.cc whole_state.cc
    commands/comparing.cc commands/dumping.cc commands/expiry.cc commands/inspecting.cc commands/keys.cc commands/renaming.cc
    commands/scripts.cc commands/sorting.cc hashes/hashes_read.cc hashes/hashes_write.cc lists/list.cc lists/list_span.cc
    lists/lists_read.cc lists/lists_write.cc script/lua_bits.cc script/lua_json.cc script/lua_library.cc
    script/lua_msgpack.cc script/lua_patterns.cc script/lua_redis.cc script/lua_state.cc script/lua_struct.cc
    script/lua_values.cc script/script.cc script/script_call.cc script/script_scans.cc sets/set_algebra.cc
    sets/sets_read.cc sets/sets_write.cc sorted_sets/member_range.cc sorted_sets/rank_index.cc sorted_sets/score.cc
    sorted_sets/sorted_set.cc sorted_sets/sorted_set_algebra.cc sorted_sets/sorted_set_ranges.cc
    sorted_sets/sorted_sets_read.cc sorted_sets/sorted_sets_write.cc streams/stream.cc streams/stream_claims.cc
    streams/stream_group.cc streams/stream_groups.cc streams/stream_id.cc streams/stream_infos.cc
    streams/stream_options.cc streams/streams_read.cc streams/streams_write.cc strings/bitfields.cc strings/bits.cc
    strings/counters.cc strings/lcs.cc strings/strings_read.cc strings/strings_write.cc tables/open_table.cc
    tables/table_codec.cc tables/table_errors.cc tables/table_options.cc tables/table_schema.cc tables/tables_read.cc
    tables/tables_write.cc hashes/hash.cc hashes/hash_scan.cc strings/string_value.cc
    script/repeated_script.cc
  LINK core_base core_elements absl::btree absl::flat_hash_map absl::status absl::statusor absl::strings Boost::headers
    paxosstore::lua)
