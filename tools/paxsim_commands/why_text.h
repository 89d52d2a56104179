// The output of `paxsim why`.
#ifndef PAXOSSTORE_TOOLS_PAXSIM_COMMANDS_WHY_TEXT_H_
#define PAXOSSTORE_TOOLS_PAXSIM_COMMANDS_WHY_TEXT_H_

#include <string>

#include "sim/lib/trace/why_result.h"

namespace paxosstore::paxsim {

// Returns paragraphs of text, each of which begins with an empty line.
std::string WhyText(const sim::WhyResult& why);

}  // namespace paxosstore::paxsim

#endif  // PAXOSSTORE_TOOLS_PAXSIM_COMMANDS_WHY_TEXT_H_
