# One interface target carries the warnings of all our own code; generated and third-party headers are SYSTEM and stay silent.
add_library(paxosstore_warnings INTERFACE)
add_library(paxosstore::warnings ALIAS paxosstore_warnings)
target_compile_options(paxosstore_warnings INTERFACE -Wall -Wextra -Wpedantic -Wshadow -Wnon-virtual-dtor -Wimplicit-fallthrough)
# g++ 12 sees overlapping and overlong copies in `std::string + char*` (its bugs 105329, 105651), and takes a moved
# absl::AnyInvocable for uninitialized, wherever it inlines much: at -O3, and in joined sources.
target_compile_options(paxosstore_warnings INTERFACE
  $<$<CXX_COMPILER_ID:GNU>:-Wno-restrict;-Wno-array-bounds;-Wno-stringop-overflow;-Wno-stringop-overread;-Wno-maybe-uninitialized>)
if(PAXOSSTORE_WERROR)
  target_compile_options(paxosstore_warnings INTERFACE -Werror)
endif()
