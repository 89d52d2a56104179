// Files that the build compiles into the program: cmake/EmbedText.cmake writes them as sources.
#ifndef PAXOSSTORE_SIM_LIB_REPORTS_EMBEDDED_TEXT_H_
#define PAXOSSTORE_SIM_LIB_REPORTS_EMBEDDED_TEXT_H_

#include <string_view>

namespace paxsim::reports {

struct EmbeddedText {
  std::string_view text;
  std::string_view sha256;  // of the text, in hex
};

}  // namespace paxsim::reports

#endif  // PAXOSSTORE_SIM_LIB_REPORTS_EMBEDDED_TEXT_H_
