# Packs the general parts of the simulator into the archives that users link, and installs them with their headers:
#
#   cmake --build --preset dev --target paxsim_library
#   cmake --install build/dev --component paxsim --prefix PREFIX
#
# The archives consist of the same object files that the store's own simulator links.
if(NOT TARGET GTest::gtest)
  return()
endif()

# Appends the object files of `target`, and of all our libraries that it links, to the list `objects`.
function(paxsim_collect target)
  if(NOT TARGET ${target} OR "$<TARGET_OBJECTS:${target}>" IN_LIST objects)
    return()
  endif()
  get_target_property(type ${target} TYPE)
  if(NOT target MATCHES "^paxsim_" OR NOT type STREQUAL STATIC_LIBRARY)
    return()
  endif()
  list(APPEND objects $<TARGET_OBJECTS:${target}>)
  get_target_property(libraries ${target} LINK_LIBRARIES)
  foreach(library IN LISTS libraries)
    paxsim_collect(${library})
  endforeach()
  set(objects ${objects} PARENT_SCOPE)
endfunction()

# paxsim_archive(NAME OBJECT...) makes libNAME.a.
function(paxsim_archive name)
  add_library(${name}_archive STATIC ${ARGN})
  set_target_properties(${name}_archive PROPERTIES OUTPUT_NAME ${name} LINKER_LANGUAGE CXX)
  add_dependencies(paxsim_library ${name}_archive)
endfunction()

add_custom_target(paxsim_library)
set(objects "")
foreach(target paxsim_test_cases paxsim_system paxsim_commands paxsim_properties)
  paxsim_collect(${target})
endforeach()
paxsim_archive(paxsim ${objects})
paxsim_archive(paxsim_posix $<TARGET_OBJECTS:paxsim_posix>)
paxsim_archive(paxsim_main main.cc)
target_link_libraries(paxsim_main_archive PRIVATE absl::statusor Boost::headers GTest::gtest paxosstore::warnings)
target_compile_options(paxsim_main_archive PRIVATE ${PAXOSSTORE_BUILT_SOON})

if(NOT PROJECT_IS_TOP_LEVEL)
  # These targets correspond to those of paxsimConfig.cmake.in.
  include(Usage.cmake)
  paxsim_usage(paxsim_archive "${PROJECT_SOURCE_DIR}/sim/include")
  add_library(paxsim::paxsim ALIAS paxsim_archive)
  target_link_libraries(paxsim_main_archive INTERFACE paxsim::paxsim)
  add_library(paxsim::main ALIAS paxsim_main_archive)
  add_library(paxsim_whole_posix INTERFACE)
  target_link_libraries(paxsim_whole_posix INTERFACE "$<LINK_LIBRARY:WHOLE_ARCHIVE,paxsim_posix_archive>" paxsim::paxsim)
  add_library(paxsim::posix ALIAS paxsim_whole_posix)
  if(TARGET rapidcheck)
    add_library(paxsim_rapidcheck INTERFACE)
    target_link_libraries(paxsim_rapidcheck INTERFACE paxsim::paxsim rapidcheck)
    add_library(paxsim::rapidcheck ALIAS paxsim_rapidcheck)
  endif()
  return()
endif()

include(GNUInstallDirs)
include(CMakePackageConfigHelpers)
install(TARGETS paxsim_archive paxsim_posix_archive paxsim_main_archive ARCHIVE COMPONENT paxsim)
install(DIRECTORY ../../include/paxsim TYPE INCLUDE COMPONENT paxsim FILES_MATCHING PATTERN *.h)
install(PROGRAMS ../mutation/paxsim-mutate DESTINATION bin COMPONENT paxsim)
install(DIRECTORY ../mutation DESTINATION share/paxsim COMPONENT paxsim FILES_MATCHING PATTERN *.py PATTERN switch.*)
install(FILES ../reports/templates/page.css DESTINATION share/paxsim/reports/templates COMPONENT paxsim)

set(package "${CMAKE_INSTALL_LIBDIR}/cmake/paxsim")
# The files work under any prefix. INSTALL_PREFIX adds the case that CMake finds /usr/lib through the symbolic link /lib.
configure_package_config_file(paxsimConfig.cmake.in paxsimConfig.cmake INSTALL_DESTINATION "${package}" INSTALL_PREFIX /usr
  PATH_VARS CMAKE_INSTALL_INCLUDEDIR CMAKE_INSTALL_LIBDIR)
write_basic_package_version_file(paxsimConfigVersion.cmake COMPATIBILITY SameMajorVersion)
install(FILES "${CMAKE_CURRENT_BINARY_DIR}/paxsimConfig.cmake" "${CMAKE_CURRENT_BINARY_DIR}/paxsimConfigVersion.cmake"
  "${CMAKE_SOURCE_DIR}/cmake/Commit.cmake" Usage.cmake
  DESTINATION "${package}" COMPONENT paxsim)
