cmake_minimum_required(VERSION 3.25)
project(paxosstore VERSION 1.1.0 LANGUAGES C CXX)

if(NOT PROJECT_IS_TOP_LEVEL)
  include(cmake/Subproject.cmake)  # FetchContent and add_subdirectory get only the simulator library.
  return()
endif()

list(APPEND CMAKE_MODULE_PATH "${CMAKE_CURRENT_SOURCE_DIR}/cmake")
include(Defaults)       # language standard, output directories, linker
include(Profile)        # profile-guided optimisation, for the preset `fast`
include(Coverage)       # paxosstore_count_coverage(): line counts, for tools/coverage
include(Warnings)       # paxosstore::warnings: the warning flags that all our targets use
include(ProtobufTarget) # paxosstore_protobuf(): generated code as a target of its own
include(Dependencies)   # Abseil, Boost, Protocol Buffers, test libraries
include(Headers)        # paxosstore_precompile(): precompiled common headers
include(Library)        # paxosstore_library(): a static library with our warnings
include(Commit)         # paxosstore_commit(): records the commit that a binary is built from
include(EmbedText)      # paxosstore_embed_text(): embeds files in a binary as strings
include(Jemalloc)       # paxosstore_use_jemalloc(): a faster allocator
include(GatedTest)      # paxosstore_test(): one test binary and its labels

enable_testing()

add_subdirectory(core)
add_subdirectory(storage)
add_subdirectory(net)
add_subdirectory(sim)
add_subdirectory(scenarios)
add_subdirectory(reports)
add_subdirectory(tools)
if(PAXOSSTORE_TESTS)
  add_subdirectory(tests)
endif()
