# Defines the files of the Debian packages. The components server, tools and paxsim become one package each.
if(NOT TARGET paxsim_library OR NOT TARGET paxsim-machine)
  return()  # Builds with sanitizers or without GoogleTest lack a part of the packages.
endif()
add_custom_target(packaged_programs)
add_dependencies(packaged_programs paxosstored paxosctl paxsim paxsim_library)

# EXCLUDE_FROM_ALL keeps a plain `cmake --install` from writing outside its prefix.
set(server COMPONENT server EXCLUDE_FROM_ALL)
install(TARGETS paxosstored DESTINATION bin ${server})
install(FILES server/node.textproto DESTINATION /etc/paxosstore ${server})
install(FILES server/paxosstored.service DESTINATION /lib/systemd/system ${server})

# paxsim looks for its companion programs in its own folder, and for its scenarios in ../../share/paxosstore.
set(tools COMPONENT tools EXCLUDE_FROM_ALL)
install(TARGETS paxosctl DESTINATION bin ${tools})
install(DIRECTORY ../monitoring DESTINATION share/paxosstore ${tools} PATTERN *.md EXCLUDE)
install(TARGETS paxsim paxsim-guest paxsim-machine DESTINATION lib/paxosstore ${tools})
install(FILES tools.lintian-overrides DESTINATION share/lintian/overrides RENAME paxosstore-tools ${tools})

# Installs the files that match the patterns, at any depth, under the paths that they have in the source tree.
function(install_with_paths destination)
  list(TRANSFORM ARGN PREPEND "${CMAKE_SOURCE_DIR}/")
  file(GLOB_RECURSE files RELATIVE "${CMAKE_SOURCE_DIR}" ${ARGN})
  foreach(file IN LISTS files)
    cmake_path(GET file PARENT_PATH folder)
    install(FILES "${CMAKE_SOURCE_DIR}/${file}" DESTINATION "${destination}/${folder}" ${tools})
  endforeach()
endfunction()
install_with_paths(share/paxosstore scenarios/*.textproto sim/store/real/*.textproto)
install_with_paths(share/doc/paxosstore docs/* core/*.md net/*.md net/node/*.proto reports/*.md scenarios/*.md scenarios/*.proto
  sim/*.md storage/*.md tools/*.md tools/monitoring/*.yml)
file(GLOB documents "${CMAKE_SOURCE_DIR}/*.md")
install(FILES ${documents} DESTINATION share/doc/paxosstore ${tools})

# tools/paxsim_library installs the rest of this component.
install(DIRECTORY "${CMAKE_SOURCE_DIR}/sim/examples" DESTINATION share/doc/libpaxsim-dev COMPONENT paxsim)

include(Control.cmake)
