#include "sim/lib/reports/html.h"

#include "absl/strings/escaping.h"
#include "absl/strings/str_replace.h"
#include "sim/lib/reports/render.h"

namespace paxsim::reports {

extern const EmbeddedText kPageTemplate;
extern const EmbeddedText kPageStyle;

std::string ToHtml(const Page& page) {
  TemplateData script;
  if (page.script != nullptr) {
    const std::string digest = absl::HexStringToBytes(std::string(page.script->sha256));
    // JSON has these characters only inside strings, where it allows escapes. Without them the data
    // cannot end its element, and is well-formed XML.
    const std::string data = absl::StrReplaceAll(
        std::string(page.data), {{"<", "\\u003c"}, {">", "\\u003e"}, {"&", "\\u0026"}});
    script = {{"code", page.script->text}, {"hash", absl::Base64Escape(digest)}, {"data", data}};
  }
  return Render(kPageTemplate.text, {{"title", page.title},
                                     {"common_style", kPageStyle.text},
                                     {"style", page.style},
                                     {"body", page.body},
                                     {"script", std::move(script)}});
}

}  // namespace paxsim::reports
