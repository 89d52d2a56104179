# Each subdirectory defines its own targets.
add_subdirectory(bench)
add_subdirectory(paxosctl)
add_subdirectory(paxosstored)
add_subdirectory(paxsim)
add_subdirectory(packaging)
