paxosstore_library(sim_workload
  SOURCES call_checks.cc cancelled_wait.cc client.cc client_call.cc client_draws.cc client_link.cc client_plan.cc
    command_maker.cc expected_answer.cc final_reads.cc internal_commands.cc listing.cc lua_clients.cc commands/expiry.cc
    commands/forms.cc commands/hashes.cc commands/keys.cc commands/lists.cc commands/sets.cc commands/sorted_sets.cc
    commands/streams.cc commands/strings.cc commands/tables.cc
  LINK sim_world)
