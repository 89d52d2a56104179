add_compile_options(${PAXOSSTORE_BUILT_SOON})
paxosstore_library(paxsim_check_formats
  SOURCES edn.cc etcd.cc event_maps.cc history_builder.cc jepsen.cc kv.cc position.cc
  LINK paxsim_check absl::flat_hash_map absl::function_ref absl::status absl::statusor)
# With precompiled headers, g++ 12 emits false warnings about code that it inlines in this file.
set_source_files_properties(edn.cc PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
