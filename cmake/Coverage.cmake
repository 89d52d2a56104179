# With PAXOSSTORE_COVERAGE, the code of a directory that calls paxosstore_count_coverage() counts its lines and branches for
# gcov. tools/coverage builds and reads it.
option(PAXOSSTORE_COVERAGE "Count the lines and branches of the node and of paxosctl that run" OFF)

if(PAXOSSTORE_COVERAGE)
  add_link_options(--coverage -Wl,-u,__gcov_dump)  # The worker processes of a campaign call it before they exit.
endif()

macro(paxosstore_count_coverage)
  if(PAXOSSTORE_COVERAGE)
    add_compile_options(--coverage -Og)  # With more optimisation, lines are merged and their counts are wrong.
  endif()
endmacro()
