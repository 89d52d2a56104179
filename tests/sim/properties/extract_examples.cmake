# cmake -DGUIDE=FILE.md -DOUT=FILE.cc -P extract_examples.cmake: writes the guide's blocks of C++ to one source file.
file(READ "${GUIDE}" text)
string(REGEX REPLACE "```cpp\n([^`]*)```" "*/\n\\1/*" code "${text}")
if(code STREQUAL text)
  message(FATAL_ERROR "${GUIDE} has no block of C++")
endif()
file(WRITE "${OUT}" "/*\n${code}*/\n")
