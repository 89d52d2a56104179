# Also for those who only carry them.
paxosstore_library(core_messages PLANTED SOURCES message.cc request.cc LINK core_elements core_paxoslog core_model)

paxosstore_library(core_replica PLANTED
  SOURCES
    elements/entry_effects.cc elements/held_entries.cc
    group/held_groups.cc observer.cc requests/change_watch.cc
  PLANTED_SOURCES
    backlog.cc backoff.cc commit_notices.cc elements/applier.cc elements/comparer.cc elements/copier.cc elements/donor.cc elements/element_copy.cc
    elements/element_digest.cc elements/object_elements.cc group/anti_entropy.cc group/cluster_time.cc
    group/damaged_files.cc group/heartbeats.cc group/inventory.cc group/members.cc group/placement.cc group/rejoining.cc
    group/recovery.cc group/repair_pace.cc group/scrubber.cc group/unanimity.cc inheritance.cc
    membership/layout.cc membership/leftovers.cc membership/member_change.cc membership/members_object.cc membership/reconfiguration.cc membership/takeover.cc
    object_round.cc objects.cc pending_watch.cc planted_jitter.cc protocol/object_protocol.cc protocol/vote_recovery.cc read_answers.cc read_queries.cc
    requests/deadlines.cc requests/evaluator.cc requests/expiry.cc requests/fairness.cc requests/held_answers.cc
    requests/long_reads.cc requests/object_listing.cc requests/reader.cc requests/request_queue.cc
    requests/requests.cc requests/waiting.cc requests/writer.cc resident_objects.cc shard.cc shard_core.cc
    tombstones/collector.cc tombstones/tombstone_summary.cc
  LINK core_messages core_elements core_paxoslog core_model absl::btree absl::flat_hash_map absl::hash absl::inlined_vector Boost::headers)
