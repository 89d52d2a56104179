// Draws operations on a time line, for pages.
#ifndef PAXOSSTORE_SIM_LIB_REPORTS_TIME_LINE_SVG_H_
#define PAXOSSTORE_SIM_LIB_REPORTS_TIME_LINE_SVG_H_

#include <paxsim/evidence.h>

#include <string>
#include <string_view>
#include <vector>

namespace paxsim::reports {

// A lane for each process (more if its operations overlap), in the order of their first start. Only
// the order of the ends of the bars matters; their length follows their text. An unanswered
// operation ends in an arrow. The full text appears when the mouse is over a bar. For people who
// cannot see the picture there is only its `label`, so write the same information as text beside
// it. The CSS rules of the picture are in templates/check.css.
std::string TimeLineSvg(const std::vector<Bar>& bars, std::string_view label);

}  // namespace paxsim::reports

#endif  // PAXOSSTORE_SIM_LIB_REPORTS_TIME_LINE_SVG_H_
