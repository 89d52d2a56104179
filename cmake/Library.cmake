# Divides the given sources of `target` evenly among as few unity batches as CMAKE_UNITY_BUILD_BATCH_SIZE allows.
function(paxosstore_batch target prefix)
  set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
  list(LENGTH ARGN count)
  math(EXPR batches "(${count} + ${CMAKE_UNITY_BUILD_BATCH_SIZE} - 1) / ${CMAKE_UNITY_BUILD_BATCH_SIZE}")
  set(index 0)
  foreach(source IN LISTS ARGN)
    math(EXPR batch "${index} * ${batches} / ${count}")
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${prefix}${batch})
    math(EXPR index "${index} + 1")
  endforeach()
endfunction()

# paxosstore_library(NAME SOURCES a.cc... [SEPARATE b.cc...] LINK x...): a static library with our warnings and precompiled
# headers. SEPARATE sources share no unity batch with the others. List there the few sources of a library that include
# ShardOptions or ShardStats, so that a new setting or counter does not recompile the rest.
function(paxosstore_library name)
  cmake_parse_arguments(L "" "" "SOURCES;SEPARATE;LINK" ${ARGN})
  add_library(${name} STATIC ${L_SOURCES} ${L_SEPARATE})
  target_link_libraries(${name} PUBLIC ${L_LINK} PRIVATE paxosstore::warnings)
  paxosstore_batch(${name} "" ${L_SOURCES})
  paxosstore_batch(${name} separate ${L_SEPARATE})
  paxosstore_precompile(${name})
endfunction()

# Links all objects of the library into its users, also those that only register themselves.
function(paxosstore_link_whole name)
  target_link_libraries(${name} INTERFACE $<TARGET_OBJECTS:${name}>)
endfunction()
