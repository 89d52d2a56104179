# Language level, output directories and build speed. Everything here is a default that a preset or the command line may change.
set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/bin")
set(CMAKE_ARCHIVE_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/lib")

option(PAXOSSTORE_TESTS "Build the tests" ON)
option(PAXOSSTORE_PLANTED_BUGS "Compile the planted bugs in, so that paxsim and the tests can switch them on" OFF)
if(PAXOSSTORE_PLANTED_BUGS)
  add_compile_definitions(PAXOSSTORE_PLANTED_BUGS)
endif()

if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE RelWithDebInfo)
endif()

# RelWithDebInfo and Release define NDEBUG by default; our checks do not depend on it, and a build type must not change behaviour.
set(PAXOSSTORE_LEVEL -O2)
if(CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  set(PAXOSSTORE_LEVEL -O1)  # compiled in two thirds of the time; with -O2 that takes an hour on two cores
endif()
set(CMAKE_CXX_FLAGS_RELWITHDEBINFO "${PAXOSSTORE_LEVEL} -g1")
set(CMAKE_CXX_FLAGS_RELEASE "-O3")
set(CMAKE_CXX_FLAGS_DEBUG "-O0 -g")
# add_compile_options(${PAXOSSTORE_BUILT_SOON}) is for directories whose code need not run fast. They then compile in
# two thirds of the time.
set(PAXOSSTORE_BUILT_SOON $<$<CONFIG:RelWithDebInfo>:-Og>)
# This option restores the usual level for a subdirectory. Never go above the level of the precompiled headers: g++ 12 crashes.
set(PAXOSSTORE_RUN_FAST $<$<CONFIG:RelWithDebInfo>:${PAXOSSTORE_LEVEL}>)

# The sources of a target are compiled in unity batches, because parsing the same headers takes most of the time. Smaller
# batches make an incremental build faster and a full build slower. The preset `alone` compiles each source separately.
if(NOT DEFINED CMAKE_UNITY_BUILD)
  set(CMAKE_UNITY_BUILD ON)
endif()
if(NOT DEFINED CMAKE_UNITY_BUILD_BATCH_SIZE)
  set(CMAKE_UNITY_BUILD_BATCH_SIZE 28)
endif()

# With a larger first heap (in KiB), g++ compiles most batches without running its garbage collector. The code is the same.
add_compile_options($<$<COMPILE_LANG_AND_ID:CXX,GNU>:--param=ggc-min-heapsize=786432>)
# A batch needs up to 2 GiB, and more compilers than cores only slow each other down.
cmake_host_system_information(RESULT memory_mib QUERY TOTAL_PHYSICAL_MEMORY)
cmake_host_system_information(RESULT cores QUERY NUMBER_OF_LOGICAL_CORES)
math(EXPR compilers "(${memory_mib} + 1024) / 2048")
if(compilers GREATER cores)
  set(compilers ${cores})
elseif(compilers EQUAL 0)
  set(compilers 1)
endif()
set_property(GLOBAL APPEND PROPERTY JOB_POOLS paxosstore_compilers=${compilers})
set(CMAKE_JOB_POOL_COMPILE paxosstore_compilers)

# No compiler cache is used here. tools/ci/build adds ccache, with the settings that precompiled headers need.
find_program(PAXOSSTORE_LLD ld.lld)
if(PAXOSSTORE_LLD AND NOT PAXOSSTORE_PROFILE STREQUAL "use")  # lld cannot optimise what g++ has compiled
  add_link_options(-fuse-ld=lld)
endif()

# Every path of every translation unit is relative to the source root, so that equal sources give equal objects anywhere.
add_compile_options(-ffile-prefix-map=${CMAKE_SOURCE_DIR}/=)
include_directories("${CMAKE_SOURCE_DIR}" "${CMAKE_SOURCE_DIR}/sim/include")

# A static library does not wait for the libraries that it links.
set(CMAKE_OPTIMIZE_DEPENDENCIES ON)
