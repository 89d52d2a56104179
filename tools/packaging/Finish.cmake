# CPack runs this script after it has copied the files of each package into a folder, and before it packs these folders.
function(run)
  execute_process(COMMAND ${ARGN} COMMAND_ERROR_IS_FATAL ANY)
endfunction()

set(server "${CPACK_TEMPORARY_DIRECTORY}/server/usr")
set(tools "${CPACK_TEMPORARY_DIRECTORY}/tools/usr")

file(CREATE_LINK ../lib/paxosstore/paxsim "${tools}/bin/paxsim" SYMBOLIC)
# `paxsim real` starts the paxosstored that is in its own folder.
file(MAKE_DIRECTORY "${server}/lib/paxosstore")
file(CREATE_LINK ../../bin/paxosstored "${server}/lib/paxosstore/paxosstored" SYMBOLIC)

# The simulator keeps its symbols; tools.lintian-overrides gives the reason.
run(strip --remove-section=.comment "${server}/bin/paxosstored" "${tools}/bin/paxosctl" "${tools}/lib/paxosstore/paxsim-machine.so")
file(GLOB with_symbols "${tools}/lib/paxosstore/*" "${CPACK_TEMPORARY_DIRECTORY}/paxsim/usr/lib/*.a")
run(strip --strip-debug --enable-deterministic-archives ${with_symbols})

run(python3 "${CMAKE_CURRENT_LIST_DIR}/manuals.py" "${server}/share" "${server}/bin/paxosstored")
run(python3 "${CMAKE_CURRENT_LIST_DIR}/manuals.py" "${tools}/share" "${tools}/bin/paxosctl" "${tools}/bin/paxsim")

string(TIMESTAMP date "%a, %d %b %Y %H:%M:%S +0000" UTC)
foreach(component IN LISTS CPACK_COMPONENTS_ALL)
  string(TOUPPER ${component} upper)
  set(name ${CPACK_DEBIAN_${upper}_PACKAGE_NAME})
  set(documents "${CPACK_TEMPORARY_DIRECTORY}/${component}/usr/share/doc/${name}")
  file(WRITE "${documents}/changelog" "${name} (${CPACK_PACKAGE_VERSION}) stable; urgency=medium

  * The changes are listed in /usr/share/doc/paxosstore/CHANGELOG.md, which is
    in the package paxosstore-tools.

 -- ${CPACK_PACKAGE_CONTACT}  ${date}\n")
  run(gzip -9n "${documents}/changelog")
  file(COPY "${CMAKE_CURRENT_LIST_DIR}/copyright" DESTINATION "${documents}")
  # These libraries are compiled into the programs, and their licences require that their notices accompany them.
  foreach(library libcli11-dev liblua5.1-0-dev lua-cjson-dev nlohmann-json3-dev)
    file(COPY_FILE /usr/share/doc/${library}/copyright "${documents}/copyright.${library}")
  endforeach()
  # The permissions in a package must not depend on the umask of the user who makes it.
  run(chmod -R u+w,go=u-w "${CPACK_TEMPORARY_DIRECTORY}/${component}")
endforeach()
