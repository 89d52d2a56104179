# Profile-guided optimisation with g++. Binaries built with PAXOSSTORE_PROFILE=record count their branches into files beside
# their objects; `use` recompiles them with these counts and link-time optimisation. `tools/build fast` does both, in one directory.
set(PAXOSSTORE_PROFILE "" CACHE STRING "record, use, or empty")

if(PAXOSSTORE_PROFILE STREQUAL "record")
  add_compile_options(-fprofile-generate)
  add_link_options(-fprofile-generate)
elseif(PAXOSSTORE_PROFILE STREQUAL "use")
  set(CMAKE_INTERPROCEDURAL_OPTIMIZATION ON)
  # Threads lose some counts, and a function that has changed since is compiled without its counts. Both cost only speed.
  add_compile_options(-fprofile-use -fprofile-correction -Wno-missing-profile -Wno-coverage-mismatch)
elseif(PAXOSSTORE_PROFILE)
  message(FATAL_ERROR "PAXOSSTORE_PROFILE is '${PAXOSSTORE_PROFILE}'; it may be record, use, or empty")
endif()
