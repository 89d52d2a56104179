paxosstore_library(sim_workload PLANTED
  SOURCES call_checks.cc cancelled_wait.cc client_link.cc client_plan.cc internal_commands.cc listing.cc
    client_draws.cc command_maker.cc final_reads.cc
    commands/expiry.cc commands/keys.cc commands/forms.cc commands/hashes.cc commands/lists.cc commands/sets.cc
    commands/sorted_sets.cc commands/streams.cc commands/strings.cc commands/tables.cc
    expected_answer.cc lua_clients.cc
  PLANTED_SOURCES client_call.cc client.cc
  LINK sim_world)
