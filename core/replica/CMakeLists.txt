paxosstore_library(core_replica
  SOURCES shard.cc context/backlog.cc context/boxed_options.cc context/generation_tracker.cc context/heartbeats.cc
    context/invariants.cc context/members.cc context/peer_health.cc context/read_queries.cc context/repair_share.cc
    context/shard_clock.cc context/shard_core.cc context/unanimity.cc elements/applier.cc elements/comparer.cc
    elements/copier.cc elements/donor.cc elements/element_digest.cc elements/held_entries.cc elements/invariants.cc
    elements/object_elements.cc elements/open_copies.cc membership/invariants.cc membership/moved_slot_cleaner.cc
    membership/reconfiguration.cc membership/state_transfer.cc objects/alarms.cc objects/backoff.cc objects/commit_notices.cc
    objects/element_copy.cc objects/entry_effects.cc objects/inheritance.cc objects/invariants.cc objects/log_writer.cc
    objects/object_forms.cc objects/object_names.cc objects/object_round.cc objects/objects.cc objects/pending_watch.cc
    objects/planted_jitter.cc objects/read_answers.cc objects/resend_budget.cc
    objects/resident_objects.cc objects/row_marker.cc objects/row_table.cc objects/sender.cc
    protocol/object_protocol.cc protocol/vote_recovery.cc repair/anti_entropy.cc repair/collector.cc repair/damaged_files.cc
    repair/invariants.cc repair/inventory.cc repair/recovery.cc repair/rejoining.cc repair/scrubber.cc
    ranges/page_writer.cc ranges/range_copies.cc ranges/range_copy.cc ranges/range_donor.cc
    ranges/range_confirmation.cc ranges/range_poll.cc
    repair/digest_answers.cc repair/range_comparer.cc
    repair/value_comparer.cc requests/change_watch.cc requests/deadlines.cc requests/evaluator.cc
    requests/delegated_requests.cc requests/delegation.cc
    requests/expiry.cc requests/fairness.cc requests/held_answers.cc requests/invariants.cc requests/load_limit.cc
    requests/listed_types.cc requests/long_reads.cc
    requests/open_dumps.cc
    requests/long_writes.cc requests/sliced_evaluation.cc
    requests/object_listing.cc requests/reader.cc requests/request_queue.cc requests/requests.cc requests/waiting.cc
    requests/waiting_order.cc requests/writer.cc rows/active_rows.cc rows/bundle_sender.cc rows/invariants.cc
    rows/received_bundles.cc rows/row_evaluator.cc rows/row_requests.cc rows/sent_bundle.cc rows/sent_bundles.cc
    rows/waiting_rows.cc requests/changed_keys.cc requests/waiter_index.cc
    requests/hash_converter.cc
  LINK core_peers core_cluster core_messages core_elements core_paxoslog core_model absl::btree absl::flat_hash_map
    absl::hash absl::inlined_vector Boost::headers)
