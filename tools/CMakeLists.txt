# Each subdirectory defines its own targets.
add_subdirectory(command_line)
add_subdirectory(bench)
add_subdirectory(paxosctl)
add_subdirectory(paxosstored)
add_subdirectory(paxsim_commands)
add_subdirectory(paxsim)
add_subdirectory(paxsim_library)
add_subdirectory(packaging)
