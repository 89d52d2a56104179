# paxosstore_library(NAME SOURCES a.cc... LINK x...): a static library with our warnings and precompiled headers.
function(paxosstore_library name)
  cmake_parse_arguments(L "" "" "SOURCES;LINK" ${ARGN})
  add_library(${name} STATIC ${L_SOURCES})
  target_link_libraries(${name} PUBLIC ${L_LINK} PRIVATE paxosstore::warnings)
  paxosstore_precompile(${name})
endfunction()

# Links all objects of the library into its users, also those that only register themselves.
function(paxosstore_link_whole name)
  target_link_libraries(${name} INTERFACE $<TARGET_OBJECTS:${name}>)
endfunction()
