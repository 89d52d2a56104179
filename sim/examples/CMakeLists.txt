# The examples are a project of their own. They use the installed library, as any other program would:
#
#   cmake -S sim/examples -B build/examples -G Ninja -DCMAKE_PREFIX_PATH=PREFIX
cmake_minimum_required(VERSION 3.25)
project(paxsim_examples CXX)
find_package(paxsim 1.0 REQUIRED)
if(NOT CMAKE_BUILD_TYPE)
  add_compile_options(-O1 -g1)
endif()
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/bin")

add_subdirectory(tutorial)

# example(NAME LIBRARY...) builds NAME/NAME.cc.
function(example name)
  add_executable(${name} ${name}/${name}.cc)
  target_link_libraries(${name} paxsim::main ${ARGN})
endfunction()

# The static library has the names of its internal functions, which appear in the signature of a crash.
find_library(RAFT_LIBRARY libraft.a REQUIRED)
find_library(SQLITE_LIBRARY sqlite3 REQUIRED)
find_library(LEVELDB_LIBRARY leveldb REQUIRED)
example(libraft ${RAFT_LIBRARY})
example(sqlite ${SQLITE_LIBRARY})
example(leveldb paxsim::posix ${LEVELDB_LIBRARY})
