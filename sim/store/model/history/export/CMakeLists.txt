add_compile_options(${PAXOSSTORE_BUILT_SOON})
# Exports the histories of our runs in the formats of other checkers.
paxosstore_library(sim_history_export
  SOURCES export.cc register_call.cc writers.cc
  LINK sim_history sim_history_file absl::flat_hash_map absl::status absl::statusor)
# With precompiled headers, g++ 12 emits false warnings about code that it inlines in this file.
set_source_files_properties(writers.cc PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
