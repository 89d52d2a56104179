// Signatures group the failures that seem to have the same cause.
#ifndef PAXOSSTORE_SIM_LIB_SHRINK_SIGNATURE_H_
#define PAXOSSTORE_SIM_LIB_SHRINK_SIGNATURE_H_

#include <paxsim/judge.h>

#include <string>

namespace paxsim {

// Returns the oracle and the statement of its message, without what varies between runs. The first
// line of a message has the form "place: statement: details", in which places and details are
// optional. Numbers, names with digits, and text in quotes or brackets become "#". The statement of
// a failed CHECK is its file and condition, without the line number.
std::string SignatureOf(const Failure& failure);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_SHRINK_SIGNATURE_H_
