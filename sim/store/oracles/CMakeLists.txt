paxosstore_library(sim_oracles
  SOURCES budgets.cc convergence.cc exactly_once.cc health.cc names.cc promise.cc no_gap.cc requests_end.cc right_to_stall.cc chosen_agreement.cc chosen_kept.cc
    durable_before_visible.cc ledger.cc one_value_per_ballot.cc promises_monotone.cc report.cc skips.cc state_book.cc
    layout_rules.cc regions.cc views_within_actual.cc watch.cc
    claim_book.cc claims.cc complete_repair.cc legal_ballots.cc read_quorum.cc safe_changes.cc votes_remembered.cc
    backlog_limit.cc idle.cc traffic.cc gap_bounds.cc waits.cc
    request_log.cc seen_bundles.cc size_limit.cc store_time.cc
  LINK paxsim_base sim_history core_paxoslog core_replica absl::flat_hash_map absl::any_invocable Boost::headers paxosstore::isal)
paxosstore_library(sim_monitors
  SOURCES fencing.cc forwarding.cc large_values.cc monitors.cc prompt_answers.cc rebuildable_elements.cc
    repair_pace.cc storage_use.cc turns.cc
  LINK sim_world)
paxosstore_link_whole(sim_oracles)
