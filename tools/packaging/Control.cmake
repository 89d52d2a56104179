# Configures CPack with the names, descriptions and dependencies of the Debian packages.
set(PAXOSSTORE_MAINTAINER "PaxosStore maintainers <maintainers@paxosstore.example>" CACHE STRING "The Maintainer field of the packages")

set(CPACK_GENERATOR DEB)
set(CPACK_VERBATIM_VARIABLES ON)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_COMPONENTS_ALL server tools paxsim)
set(CPACK_PACKAGE_CONTACT "${PAXOSSTORE_MAINTAINER}")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "")
set(CPACK_PRE_BUILD_SCRIPTS "${CMAKE_CURRENT_LIST_DIR}/Finish.cmake")
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
if(CMAKE_BUILD_TYPE STREQUAL Release)
  set(CPACK_DEBIAN_COMPRESSION_TYPE xz)
endif()

set(CPACK_DEBIAN_SERVER_PACKAGE_NAME paxosstore-server)
set(CPACK_DEBIAN_SERVER_PACKAGE_SECTION database)
set(CPACK_DEBIAN_SERVER_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_SERVER_PACKAGE_DEPENDS "adduser, procps")
set(CPACK_DEBIAN_SERVER_PACKAGE_RECOMMENDS "paxosstore-tools, redis-tools")
set(CPACK_DEBIAN_SERVER_PACKAGE_CONTROL_EXTRA conffiles postinst prerm postrm)
list(TRANSFORM CPACK_DEBIAN_SERVER_PACKAGE_CONTROL_EXTRA PREPEND "${CMAKE_CURRENT_LIST_DIR}/server/")
set(CPACK_DEBIAN_SERVER_DESCRIPTION "replicated key-value store without a leader, for Redis clients
The nodes of a PaxosStore cluster agree on every key by Paxos. Each node takes
reads and writes while a majority of the nodes is up.

This package contains the node paxosstored and its systemd service.")

set(CPACK_DEBIAN_TOOLS_PACKAGE_NAME paxosstore-tools)
set(CPACK_DEBIAN_TOOLS_PACKAGE_SECTION database)
set(CPACK_DEBIAN_TOOLS_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_TOOLS_PACKAGE_SUGGESTS "bash-completion, gdb, paxosstore-server, redis-server | valkey-server")
set(CPACK_DEBIAN_TOOLS_DESCRIPTION "administration tool, simulator and documents of PaxosStore
paxosctl checks the health of a cluster, changes its members, and makes and
restores backups. paxsim runs the store in a deterministic simulator.

This package also contains the scenarios of the simulator, alert rules for
Prometheus and a dashboard for Grafana.")

set(CPACK_DEBIAN_PAXSIM_PACKAGE_NAME libpaxsim-dev)
set(CPACK_DEBIAN_PAXSIM_PACKAGE_SECTION libdevel)
set(CPACK_DEBIAN_PAXSIM_PACKAGE_DEPENDS "libabsl-dev, libboost1.81-dev, libboost-context1.81-dev, libgtest-dev, libisal-dev, python3")
set(CPACK_DEBIAN_PAXSIM_PACKAGE_RECOMMENDS "cmake, g++, librapidcheck-dev, make, ninja-build")
set(CPACK_DEBIAN_PAXSIM_PACKAGE_SUGGESTS "gdb, paxosstore-tools")
set(CPACK_DEBIAN_PAXSIM_DESCRIPTION "deterministic simulation testing for C and C++
paxsim runs a distributed system or a storage engine in virtual time, with
crashes, network partitions and torn writes. A seed repeats each failure.

This package contains the static libraries, the headers, the examples, and
paxsim-mutate for mutation testing.")

include(CPack)
