// The output of `paxsim why`.
#ifndef PAXOSSTORE_SIM_LIB_COMMANDS_WHY_TEXT_H_
#define PAXOSSTORE_SIM_LIB_COMMANDS_WHY_TEXT_H_

#include <paxsim/trace.h>

#include <string>

namespace paxsim {

// Returns paragraphs of text, each of which begins with an empty line.
std::string WhyText(const WhyResult& why);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_COMMANDS_WHY_TEXT_H_
