# Production programs link these libraries too, so they depend on no other part of the simulator.
paxosstore_count_coverage()
paxosstore_library(paxsim_runtime
  SOURCES fiber.cc hooks.cc time.cc
  LINK absl::any_invocable absl::status absl::statusor absl::str_format absl::strings Boost::context)

add_compile_options(${PAXOSSTORE_BUILT_SOON})
paxosstore_library(paxsim_units SOURCES units.cc LINK paxsim_runtime)
paxosstore_library(paxsim_endpoints SOURCES stream.cc LINK paxsim_runtime)
paxosstore_library(paxsim_progress_line SOURCES progress_line.cc LINK paxsim_runtime)
# No other code includes CLI11.
paxosstore_library(paxsim_command_line SOURCES command_line.cc standard_streams.cc LINK paxsim_runtime CLI11::CLI11)
set_source_files_properties(standard_streams.cc PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
