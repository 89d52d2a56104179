add_compile_options(${PAXOSSTORE_BUILT_SOON})
# The command-line parser of all binaries. No other code includes CLI11.
paxosstore_library(tools_command_line
  SOURCES command_line.cc standard_streams.cc
  LINK CLI11::CLI11 absl::any_invocable absl::status absl::statusor)
set_source_files_properties(standard_streams.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
