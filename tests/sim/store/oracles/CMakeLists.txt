paxosstore_test(sim_oracles_test
  SOURCES chosen_agreement_test.cc chosen_kept_test.cc durable_before_visible_test.cc no_gap_test.cc promises_monotone_test.cc
          claims_test.cc client_oracles_test.cc layout_rules_test.cc right_to_stall_test.cc run_oracles_test.cc
          background_work_test.cc command_oracles_test.cc seen_bundles_test.cc
  LIBRARIES sim_store_clients LABELS unit)
# The oracles themselves, tried on real runs told with one lie.
paxosstore_test(sim_mutated_story_test
  SOURCES mutated_story_test.cc mutation.cc mutations_of_claims.cc mutations_of_memory.cc mutations_of_messages.cc
          mutations_of_records.cc naive_judge.cc story.cc
  LIBRARIES sim_world sim_store_clients LABELS property)
