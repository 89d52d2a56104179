# paxosstore_use_jemalloc(TARGET): a faster allocator, if it is installed. It saves half the CPU time of a node
# under a pipelined load, and about 3 % of the simulator's. Sanitizers bring their own.
find_library(PAXOSSTORE_JEMALLOC jemalloc)

function(paxosstore_use_jemalloc target)
  if(PAXOSSTORE_JEMALLOC AND NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize")
    target_link_libraries(${target} PRIVATE "${PAXOSSTORE_JEMALLOC}")
  endif()
endfunction()
