#include "sim/lib/reports/render.h"

#include <paxsim/evidence.h>

#include <kainjow/mustache.hpp>

#include "absl/strings/str_replace.h"
#include "absl/strings/str_split.h"
#include "core/base/check.h"

namespace paxsim::reports {
namespace {

namespace mustache = kainjow::mustache;

std::string EscapeMarkup(const std::string& text) {
  return absl::StrReplaceAll(
      Shown(text),
      {{"&", "&amp;"}, {"<", "&lt;"}, {">", "&gt;"}, {"\"", "&quot;"}, {"'", "&#39;"}});
}

mustache::data ToMustache(const TemplateData& value) {
  if (value.is_null()) return false;
  if (value.is_boolean()) return value.get<bool>();
  if (value.is_number()) return value.dump();
  if (value.is_string()) {
    const auto& text = value.get_ref<const std::string&>();
    return text.empty() ? mustache::data(false) : mustache::data(text);
  }
  if (value.is_array()) {
    mustache::data list(mustache::data::type::list);
    for (const TemplateData& item : value) list.push_back(ToMustache(item));
    return list;
  }
  mustache::data object;
  for (const auto& item : value.items()) object[item.key()] = ToMustache(item.value());
  return object;
}

// Fails on an unknown name, which Mustache would silently treat as empty.
class StrictContext : public mustache::context<std::string> {
 public:
  using context::context;

  const mustache::data* get(const std::string& name) const override {
    const mustache::data* value = context::get(name);
    CHECK_MSG(value != nullptr, "a template uses an unknown name: " + name);
    return value;
  }
};

}  // namespace

std::string Render(std::string_view text, const TemplateData& data) {
  mustache::mustache parsed{std::string(text)};
  CHECK_MSG(parsed.is_valid(), parsed.error_message());
  parsed.set_custom_escape(EscapeMarkup);
  const mustache::data values = ToMustache(data);
  StrictContext context(&values);
  return parsed.render(context);
}

TemplateData TextLines(std::string_view text) {
  TemplateData lines;
  if (text.empty()) return lines;
  for (const absl::string_view line : absl::StrSplit(std::string(text), '\n')) {
    lines.push_back({{"line", std::string(line)}, {"newline", "\n"}});
  }
  lines.back()["newline"] = "";
  return lines;
}

std::string Shown(std::string_view text) {
  std::string shown;
  for (const std::string_view character : ShownCharacters(text)) shown += character;
  return shown;
}

}  // namespace paxsim::reports
