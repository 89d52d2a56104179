# An object library, because a linker takes nothing from an archive for the calls of shared libraries.
add_library(paxsim_posix OBJECT
  call.cc clocks.cc file_system.cc libc_descriptors.cc libc_folders.cc libc_locks.cc libc_mappings.cc libc_paths.cc
  libc_random.cc libc_refused.cc libc_streams.cc open_file.cc)
target_link_libraries(paxsim_posix PUBLIC paxsim_test absl::strings ${CMAKE_DL_LIBS} PRIVATE paxosstore::warnings)
# The replacements are declared with other types than in the system's headers, and fortified headers define some of them.
set_target_properties(paxsim_posix PROPERTIES INTERPROCEDURAL_OPTIMIZATION OFF)
target_compile_options(paxsim_posix PRIVATE -U_FORTIFY_SOURCE)
