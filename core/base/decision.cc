#include "core/base/decision.h"

namespace paxosstore::internal_decision {
namespace {

// Keys and values are arbitrary bytes, but a decision is one short line of ASCII.
void AppendReadable(std::string_view value, std::string& text) {
  constexpr char kHexDigits[] = "0123456789abcdef";
  const size_t end = text.size() + kValueLengthMax;
  for (const char c : value) {
    if (text.size() >= end) {
      text += "...";
      return;
    }
    if (c >= ' ' && c <= '~') {
      text += c;
    } else {
      text += {'\\', 'x', kHexDigits[c >> 4 & 15], kHexDigits[c & 15]};
    }
  }
}

}  // namespace

void Record(const DecisionSite& site, std::string_view object, std::span<const Printable> values) {
  std::string text;
  std::string_view rest = site.format;
  for (const Printable& printable : values) {
    const size_t place = rest.find("{}");
    text.append(rest.substr(0, place));
    AppendReadable(printable.print(printable.value), text);
    rest.remove_prefix(place + 2);
  }
  sink->OnDecision(site, object, std::move(text.append(rest)));
}

}  // namespace paxosstore::internal_decision
