// Code for all pages. A page is one file that loads nothing. Pages have the same style, for light
// and dark screens and for paper. The markup is well-formed XML, so that tests can parse it.
//
// A page runs nothing except its own script, if it has one. The page tells the browser the hash of
// this script, and the hash is fixed at build time. So text from a run can never be executed,
// whatever it contains.
#ifndef PAXOSSTORE_SIM_LIB_REPORTS_HTML_H_
#define PAXOSSTORE_SIM_LIB_REPORTS_HTML_H_

#include <string>
#include <string_view>

#include "sim/lib/reports/embedded_text.h"

namespace paxsim::reports {

struct Page {
  std::string_view title;                // plain text
  std::string_view style;                // additional CSS rules for this kind of page
  std::string_view body;                 // markup from Render()
  const EmbeddedText* script = nullptr;  // embedded as SCRIPT; runs after the body has loaded
  std::string_view data = {};            // JSON for the script, in the element #data
};

// The complete document. The common style sheet has these colours, for light and dark: --ground,
// --raised, --text, --muted, --line; --good, --bad, --unsure, each with a pale version, --good-pale
// and so on; --bar, --bar-edge, --bar-pale for drawings; and the font --mono. Colours are never the
// only sign.
std::string ToHtml(const Page& page);

}  // namespace paxsim::reports

#endif  // PAXOSSTORE_SIM_LIB_REPORTS_HTML_H_
