#include "sim/store/clients/workload/commands/forms.h"

#include <algorithm>
#include <array>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/numbers.h"
#include "absl/strings/str_replace.h"
#include "absl/strings/str_split.h"
#include "core/base/check.h"
#include "sim/store/clients/workload/commands/pattern.h"

namespace paxosstore::sim {

// The build defines this as the text of the *.grammar files.
extern const std::string_view kCommandGrammar;

namespace {

std::pair<std::string, std::string> SplitAtFirst(const std::string& text, const char* separator) {
  return absl::StrSplit(text, absl::MaxSplits(separator, 1));
}

std::vector<CommandForm> ParseGrammar() {
  std::vector<CommandForm> forms;
  PatternRules rules = BuiltInRules();
  std::string section;
  const Words lines =
      absl::StrSplit(absl::StrReplaceAll(std::string(kCommandGrammar), {{"\n ", " "}}), '\n');
  for (const std::string& line : lines) {
    if (line.starts_with("== ")) section = line.substr(3);
    if (line.empty() || line[0] == '#' || line[0] == '=') continue;
    const bool is_rule = line[0] == '<';
    const auto [head, body] = SplitAtFirst(line, is_rule ? "> = " : ": ");
    const auto [text, note] = SplitAtFirst(body, " -> ");
    const auto [name, weight] = SplitAtFirst(head, " ");
    auto pattern = ParsePattern(text, rules);
    uint32_t number = 0;
    if (text.empty() || (!weight.empty() && !absl::SimpleAtoi(weight, &number)))
      pattern = absl::InvalidArgumentError("write '<rule> = PATTERN' or 'name [weight]: PATTERN'");
    CHECK_MSG(pattern.ok(), "the command grammar, in " + head + ": " + pattern.status().ToString());
    if (is_rule) {
      rules[name.substr(1)] = *pattern;
    } else {
      forms.push_back({name, section, number, note, *pattern});
    }
  }
  return forms;
}

void Garble(Words& words, RandomStream& random) {
  constexpr const char* kWrongWords[] = {"", "x", "0", "-1", "1.5", "nan", "-9223372036854775809"};
  const char* const wrong = kWrongWords[random.Below(std::size(kWrongWords))];
  const size_t at = 1 + random.Below(words.size());
  if (at == words.size()) return words.push_back(wrong);
  switch (random.Below(4)) {
    case 0:
      return words.resize(at);
    case 1:
      return absl::AsciiStrToLower(&words[at]);
    default:
      words[at] = wrong;
  }
}

}  // namespace

std::span<const CommandForm> AllForms() {
  static const std::vector<CommandForm> kForms = ParseGrammar();
  return kForms;
}

std::span<const CommandForm> FormsOf(std::string_view section) {
  const auto is_inside = [section](const CommandForm& form) { return form.section == section; };
  const std::span<const CommandForm> all = AllForms();
  const auto first = std::ranges::find_if(all, is_inside);
  CHECK_MSG(first != all.end(), "the command grammar has no section " + std::string(section));
  return {first, std::find_if_not(first, all.end(), is_inside)};
}

const CommandForm* FindForm(std::string_view name) {
  const auto found = std::ranges::find(AllForms(), name, &CommandForm::name);
  return found == AllForms().end() ? nullptr : &*found;
}

std::string_view SectionOf(model::KeyType type) {
  constexpr std::array<std::string_view, model::kKeyTypes> kSections = {
      "strings", "hashes", "tables", "lists", "sets", "sorted sets", "streams"};
  return kSections[static_cast<size_t>(type)];
}

std::span<const CommandForm* const> FormsFor(model::KeyType type) {
  static const auto kByType = [] {
    std::array<std::vector<const CommandForm*>, model::kKeyTypes> forms;
    for (const CommandForm& form : AllForms()) {
      const std::string owner = SplitAtFirst(form.section, ": ").first;
      for (size_t i = 0; i < forms.size(); ++i) {
        if (owner == "any type" || owner == SectionOf(static_cast<model::KeyType>(i)))
          forms[i].push_back(&form);
      }
    }
    return forms;
  }();
  return kByType[static_cast<size_t>(type)];
}

bool HasForm(model::KeyType type, std::string_view name) {
  return std::ranges::count(FormsFor(type), name, &CommandForm::name) > 0;
}

bool IsForAnyType(std::string_view name) {
  return HasForm(model::KeyType::kTable, name) && HasForm(model::KeyType::kString, name);
}

const CommandForm& DrawForm(std::span<const CommandForm> forms, RandomStream& random) {
  const auto weight = [](const CommandForm& form) { return std::max(form.weight, 1u); };
  uint64_t sum = 0;
  for (const CommandForm& form : forms) sum += weight(form);
  auto form = forms.begin();
  for (uint64_t at = random.Below(sum); at >= weight(*form); ++form) at -= weight(*form);
  return *form;
}

DrawnCommand DrawCommand(const CommandForm& form, const Occurrence& at, RandomStream& random) {
  Expansion expansion{at, random};
  Expand(*form.pattern, expansion);
  return std::move(expansion.drawn);
}

Words DrawUnusual(const CommandForm& form, Occurrence at, RandomStream& random) {
  const bool garbles = form.note != "intact" && random.Below(3) == 0;
  if (!garbles) at.unusual = {1, 2u << random.Below(2)};
  Words words = DrawCommand(form, at, random).words;
  if (garbles) Garble(words, random);
  return words;
}

}  // namespace paxosstore::sim
