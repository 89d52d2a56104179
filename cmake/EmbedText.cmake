# paxosstore_embed_text(OUT file.cc NAME symbol [SCRIPT] FILES a.js b.js...): a source file that defines
# `const EmbeddedText paxsim::reports::symbol` (sim/lib/reports/embedded_text.h), the files one after the other. It is written
# anew whenever one of them changes. SCRIPT: the text is wrapped so that it means the same in HTML and in XML.
# With NAMESPACE, the symbol is a std::string_view in that namespace instead.
function(paxosstore_embed_text)
  cmake_parse_arguments(E "SCRIPT" "OUT;NAME;NAMESPACE" "FILES" ${ARGN})
  list(TRANSFORM E_FILES PREPEND "${CMAKE_CURRENT_SOURCE_DIR}/")
  string(REPLACE ";" "|" files "${E_FILES}")
  add_custom_command(
    OUTPUT "${E_OUT}"
    COMMAND "${CMAKE_COMMAND}" "-DOUT=${E_OUT}" "-DNAME=${E_NAME}" "-DSCRIPT=${E_SCRIPT}" "-DFILES=${files}"
      "-DNAMESPACE=${E_NAMESPACE}" -P "${CMAKE_CURRENT_FUNCTION_LIST_FILE}"
    DEPENDS ${E_FILES} "${CMAKE_CURRENT_FUNCTION_LIST_FILE}"
    VERBATIM)
endfunction()

if(NOT CMAKE_SCRIPT_MODE_FILE)
  return()
endif()

set(text "")
string(REPLACE "|" ";" FILES "${FILES}")
foreach(file IN LISTS FILES)
  file(READ "${file}" part)
  # Text that would end the HTML element, the wrapping or the string literal below is rejected, even in a comment.
  foreach(mark IN ITEMS "</script" "</style" "<!--" "]]>" ")embedded\"")
    string(FIND "${part}" "${mark}" at)
    if(SCRIPT AND NOT at EQUAL -1)
      message(FATAL_ERROR "${file}: holds ${mark}, which would end what it is embedded in; write it in two parts")
    endif()
  endforeach()
  string(APPEND text "${part}")
endforeach()
if(SCRIPT)
  set(text "/*<![CDATA[*/\n${text}/*]]>*/")
endif()
set(value "R\"embedded(${text})embedded\"")
if(NAMESPACE)
  set(header "<string_view>")
  set(type std::string_view)
else()
  set(NAMESPACE paxsim::reports)
  set(header "\"sim/lib/reports/embedded_text.h\"")
  set(type EmbeddedText)
  string(SHA256 hash "${text}")
  string(APPEND value ", \"${hash}\"")
endif()
file(WRITE "${OUT}" "// Written by cmake/EmbedText.cmake.
#include ${header}

// Longer than compilers have to bear; ours do.
#pragma GCC diagnostic ignored \"-Woverlength-strings\"

namespace ${NAMESPACE} {
extern const ${type} ${NAME};
const ${type} ${NAME} = {${value}};
}  // namespace ${NAMESPACE}
")
