// Fills Mustache templates with data. This is the only place that escapes text for HTML and XML.
#ifndef PAXOSSTORE_SIM_LIB_REPORTS_RENDER_H_
#define PAXOSSTORE_SIM_LIB_REPORTS_RENDER_H_

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

#include "sim/lib/reports/embedded_text.h"

namespace paxsim::reports {

// The values of a template. Null, false, "" and [] hide a section; the number 0 does not.
using TemplateData = nlohmann::json;

// Returns the template `text` filled with `data`. {{name}} escapes any bytes for an element or an
// attribute; characters that cannot be shown, including line breaks, become U+FFFD.
// REQUIRES: the template is valid, and `data` has every name that the shown sections use.
std::string Render(std::string_view text, const TemplateData& data);

// Splits `text` into a list of lines, which is empty for an empty text. To keep the line breaks, a
// template writes {{#list}}{{line}}{{{newline}}}{{/list}}.
TemplateData TextLines(std::string_view text);

// Returns `text` in full, with nothing in it that could steer a terminal.
std::string Shown(std::string_view text);

}  // namespace paxsim::reports

#endif  // PAXOSSTORE_SIM_LIB_REPORTS_RENDER_H_
