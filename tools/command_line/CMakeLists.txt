add_compile_options(${PAXOSSTORE_BUILT_SOON})
# The command-line parser of all binaries. No other code includes CLI11.
paxosstore_library(tools_command_line SOURCES command_line.cc LINK CLI11::CLI11)
