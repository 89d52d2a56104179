// Draws operations on a time line, as text.
#ifndef PAXOSSTORE_SIM_LIB_CHECK_DRAWING_H_
#define PAXOSSTORE_SIM_LIB_CHECK_DRAWING_H_

#include <paxsim/evidence.h>
#include <paxsim/register_history.h>

#include <string>
#include <vector>

namespace paxsim {

// Draws the operations that show a linearizability violation as a text time line. Each operation
// gets a line with its client and what it did, and Evidence::before gets one if it is known. Only
// the order of the starts and ends is shown, not their times. An unanswered operation is dashed and
// has an open end. Up to 40 operations fit into 120 columns; long texts are shortened. The legal
// answers and the wrong one follow, if they are known.
std::string DrawTimeLine(const Evidence& evidence);

// Describes one operation, as in "read: 7 (client 2, lines 3, 4)".
std::string ToString(const Bar& bar);

// Draws the operations of a register as a text time line, one line per operation.
std::string DrawTimeLine(const std::vector<RegisterOperation>& operations, const Values& values);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_CHECK_DRAWING_H_
