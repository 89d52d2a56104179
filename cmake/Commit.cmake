# paxosstore_commit(NAME TYPE NAMESPACE SYMBOL FOLDER): a STATIC or OBJECT library that defines `const char NAMESPACE::SYMBOL[]`: the
# commit of FOLDER, with a + if it has uncommitted changes. Each build looks it up, and recompiles only if it has changed.
function(paxosstore_commit name type namespace symbol folder)
  set(out "${CMAKE_BINARY_DIR}/generated/${name}.cc")
  add_custom_target(${name}_lookup BYPRODUCTS "${out}"
    COMMAND "${CMAKE_COMMAND}" "-DOUT=${out}" -DNAMESPACE=${namespace} -DSYMBOL=${symbol} -P "${CMAKE_CURRENT_FUNCTION_LIST_FILE}"
    WORKING_DIRECTORY "${folder}" VERBATIM)
  add_library(${name} ${type} "${out}")
  add_dependencies(${name} ${name}_lookup)
endfunction()

if(NOT CMAKE_SCRIPT_MODE_FILE)
  return()
endif()

cmake_minimum_required(VERSION 3.25)
execute_process(COMMAND git describe --always --abbrev=7 --exclude=* --dirty=+
  OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
if(NOT commit)
  set(commit "unknown")
endif()
file(CONFIGURE OUTPUT "${OUT}" CONTENT "// Written by cmake/Commit.cmake.
namespace @NAMESPACE@ {
extern const char @SYMBOL@[];
const char @SYMBOL@[] = \"@commit@\";
}  // namespace @NAMESPACE@
" @ONLY)
