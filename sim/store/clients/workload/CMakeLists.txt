set(grammar "${CMAKE_CURRENT_BINARY_DIR}/grammar.cc")
paxosstore_embed_text(OUT "${grammar}" NAME kCommandGrammar NAMESPACE paxosstore::sim
  FILES commands/data.grammar commands/scripts.grammar commands/server.grammar)
paxosstore_library(sim_workload
  SOURCES client_draws.cc command_maker.cc lua_clients.cc commands/built_in_rules.cc commands/edits.cc
          commands/forms.cc commands/pattern.cc
  SEPARATE "${grammar}"
  LINK sim_world absl::statusor absl::strings)
