# Gives TARGET, which is paxsim::paxsim, all that its users need. The installed package and a subproject share this function.
function(paxsim_usage target headers)
  target_include_directories(${target} SYSTEM INTERFACE "${headers}")
  target_compile_definitions(${target} INTERFACE PAXSIM)
  target_compile_features(${target} INTERFACE cxx_std_20)
  find_library(PAXSIM_ISAL_LIBRARY isal REQUIRED)
  target_link_libraries(${target} INTERFACE absl::btree absl::flat_hash_map absl::flat_hash_set absl::statusor absl::str_format
    absl::strings absl::symbolize Boost::context Boost::headers GTest::gtest Threads::Threads "${PAXSIM_ISAL_LIBRARY}" ${CMAKE_DL_LIBS})
  find_library(PAXSIM_BACKTRACE_LIBRARY backtrace HINTS ${CMAKE_CXX_IMPLICIT_LINK_DIRECTORIES})
  if(PAXSIM_BACKTRACE_LIBRARY)
    target_link_libraries(${target} INTERFACE "${PAXSIM_BACKTRACE_LIBRARY}")
  endif()

  # Stored failures, reports and --version name the commit of the project that uses the library.
  if(NOT TARGET paxsim_commit)
    paxosstore_commit(paxsim_commit OBJECT paxsim kUserCommit "${CMAKE_SOURCE_DIR}")
  endif()
  target_link_libraries(${target} INTERFACE paxsim_commit $<TARGET_OBJECTS:paxsim_commit>)
endfunction()
