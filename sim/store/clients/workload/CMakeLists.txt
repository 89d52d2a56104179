paxosstore_library(sim_workload
  SOURCES client_draws.cc command_maker.cc lua_clients.cc commands/expiry.cc commands/forms.cc commands/hashes.cc
    commands/keys.cc commands/lists.cc commands/sets.cc commands/sorted_sets.cc commands/streams.cc
    commands/strings.cc commands/tables.cc
  LINK sim_world)
