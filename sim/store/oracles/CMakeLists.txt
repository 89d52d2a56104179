paxosstore_library(sim_promise SOURCES promise.cc LINK paxsim_base)
paxosstore_library(sim_same_message SOURCES same_message.cc LINK core_messages core_model)

# Every other source of this folder is built, so a new oracle needs no entry here.
file(GLOB sources CONFIGURE_DEPENDS *.cc)
list(FILTER sources EXCLUDE REGEX "/(promise|same_message).cc$")
paxosstore_library(sim_oracles
  SOURCES ${sources}
  LINK sim_promise sim_same_message core_wire sim_replica paxsim_base sim_history core_paxoslog core_replica absl::flat_hash_map absl::any_invocable Boost::headers paxosstore::isal)
paxosstore_link_whole(sim_oracles)
