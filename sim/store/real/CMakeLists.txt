add_compile_options(${PAXOSSTORE_BUILT_SOON})
paxosstore_library(sim_real
  SOURCES abilities.cc cluster.cc disks.cc etcd_connection.cc etcd_requests.cc figures.cc final_reads.cc injector.cc link_table.cc links.cc
    machine_faults.cc machines.cc node_plan.cc node_connection.cc packet.cc plain_load.cc resp_connection.cc
    resp_load.cc testbed.cc run.cc operator.cc verdict.cc vitals.cc waits.cc
  LINK child_process net_client net_etcd net_node_config settings sim_store_clients sim_store_run storage_log paxsim_progress_line net_system paxsim_os
    nlohmann_json::nlohmann_json absl::str_format absl::strings)
# This is a separate library because the end-to-end tests also use it to start their nodes.
paxosstore_library(child_process SOURCES process.cc)
# paxsim-machine.so is preloaded into the real nodes. Sanitizer builds omit it, because a sanitizer's runtime must be
# the first library loaded.
if(NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  add_library(paxsim-machine MODULE preloaded/preloaded.cc)
  set_target_properties(paxsim-machine PROPERTIES PREFIX "" LIBRARY_OUTPUT_DIRECTORY "${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
  target_link_libraries(paxsim-machine PRIVATE paxosstore::warnings)
endif()
