add_executable(paxosstore-traffic main.cc)
target_link_libraries(paxosstore-traffic PRIVATE paxosctl_program paxosstored_program paxsim_system paxosstore::warnings)
