#include "sim/store/clients/workload/commands/pattern.h"

#include <algorithm>
#include <charconv>
#include <optional>
#include <utility>
#include <vector>

#include "absl/strings/escaping.h"
#include "absl/strings/str_join.h"

namespace paxosstore::sim {

struct CommandPattern {
  enum Kind {
    kLiteral,
    kRange,
    kComputed,
    kRule,
    kJoined,
    kRepeated,
    kSequence,
    kAnyOrder,
    kChoice
  };
  // The condition under which an alternative of a choice is taken.
  enum Guard { kUsual, kPercent, kCounter, kBoundary, kInvalid };

  Kind kind = kSequence;
  std::vector<CommandPattern> parts = {};  // For kRepeated, these are the item and the count.
  std::string text = {};                   // a literal, or the name of a rule
  int64_t low = 0, high = 0;
  std::string (*draw)(Expansion&) = nullptr;
  std::shared_ptr<const CommandPattern> rule = nullptr;
  Guard guard = kUsual;
  uint64_t percent = 0;
};

namespace {

// A recursive-descent parser. After an error it skips the rest of the text.
class PatternParser {
 public:
  PatternParser(std::string_view text, const PatternRules* rules) : rest_(text), rules_(rules) {}

  absl::StatusOr<std::shared_ptr<const CommandPattern>> Parse() {
    CommandPattern pattern = Choice(/*is_optional=*/false);
    if (!rest_.empty()) Fail("this bracket was not opened");
    if (!status_.ok()) return status_;
    return std::make_shared<const CommandPattern>(std::move(pattern));
  }

 private:
  using enum CommandPattern::Kind;
  using enum CommandPattern::Guard;

  CommandPattern Choice(bool is_optional) {
    CommandPattern choice{kChoice};
    if (is_optional) choice.parts.emplace_back();
    do {
      choice.parts.push_back(Alternative());
    } while (Take("|"));
    if (std::ranges::count(choice.parts, kUsual, &CommandPattern::guard) == 0)
      Fail("a choice needs an alternative without a condition");
    return choice;
  }

  CommandPattern Alternative() {
    CommandPattern alternative{kAnyOrder};
    SkipSpaces();
    alternative.guard = Take("~")          ? kBoundary
                        : Take("!")        ? kInvalid
                        : Take("counter:") ? kCounter
                                           : kUsual;
    if (const std::optional<int64_t> percent = TakeNumberBefore("%")) {
      alternative.guard = kPercent;
      alternative.percent = static_cast<uint64_t>(*percent);
    }
    do {
      CommandPattern& sequence = alternative.parts.emplace_back();
      for (SkipSpaces(); !IsAtEndOfWord(); SkipSpaces()) sequence.parts.push_back(Repetition());
    } while (Take("&"));
    return alternative;
  }

  CommandPattern Repetition() {
    CommandPattern joined{kJoined};
    while (!IsAtEndOfWord() && !rest_.starts_with("...") && !rest_.starts_with('^'))
      joined.parts.push_back(Atom());
    if (joined.parts.size() == 1) joined.kind = kSequence;
    if (Take("...")) return {kRepeated, {joined, {.kind = kRange, .low = 1, .high = 3}}};
    if (Take("^")) return {kRepeated, {joined, Atom()}};
    return joined;
  }

  CommandPattern Atom() {
    if (const bool is_optional = Take("["); is_optional || Take("(")) {
      CommandPattern choice = Choice(is_optional);
      if (!Take(is_optional ? "]" : ")")) Fail("a closing bracket is missing");
      return choice;
    }
    CommandPattern atom{kLiteral};
    if (Take("<")) {
      const std::string name = TakeUntil('>');
      if (rules_->contains(name)) return {.kind = kRule, .text = name, .rule = rules_->at(name)};
      Fail("<" + name + "> must be defined above its use");
    } else if (Take("\"")) {
      if (!absl::CUnescape(TakeUntil('"'), &atom.text)) Fail("an escape sequence is invalid");
    } else if (const std::optional<int64_t> low = TakeNumberBefore("..")) {
      atom = {.kind = kRange, .low = *low, .high = TakeNumberBefore("").value_or(*low)};
      if (atom.high <= atom.low) Fail("a range must end with a greater number");
    } else {
      atom.text = rest_.substr(0, std::min(rest_.find_first_of(" ()[]|&<\"^"), rest_.find("...")));
      rest_.remove_prefix(atom.text.size());
    }
    return atom;
  }

  bool IsAtEndOfWord() const { return rest_.empty() || rest_.find_first_of(" )]|&") == 0; }
  void SkipSpaces() { rest_.remove_prefix(std::min(rest_.find_first_not_of(' '), rest_.size())); }

  bool Take(std::string_view prefix) {
    if (!rest_.starts_with(prefix)) return false;
    rest_.remove_prefix(prefix.size());
    return true;
  }

  std::string TakeUntil(char end) {
    const std::string text(rest_.substr(0, rest_.find(end)));
    if (!Take(text + end)) Fail(std::string("a closing ") + end + " is missing");
    return text;
  }

  // Consumes a number and `suffix`, or nothing.
  std::optional<int64_t> TakeNumberBefore(std::string_view suffix) {
    int64_t number = 0;
    const auto [end, error] = std::from_chars(rest_.data(), rest_.data() + rest_.size(), number);
    if (error != std::errc() || !Take(std::string(rest_.data(), end).append(suffix))) return {};
    return number;
  }

  void Fail(const std::string& what) {
    status_.Update(absl::InvalidArgumentError(what + ", at '" + std::string(rest_) + "'"));
    rest_.remove_prefix(rest_.size());
  }

  std::string_view rest_;
  const PatternRules* const rules_;
  absl::Status status_;
};

// Draws one of the alternatives of `choice` that satisfy `fits`. REQUIRES: there is one.
template <typename Predicate>
const CommandPattern& DrawAmong(const CommandPattern& choice, Predicate fits,
                                RandomStream& random) {
  const auto count = static_cast<uint64_t>(std::ranges::count_if(choice.parts, fits));
  uint64_t skipped = count == 1 ? 0 : random.Below(count);
  auto one = choice.parts.begin();
  while (!fits(*one) || skipped-- > 0) ++one;
  return *one;
}

const CommandPattern& DrawAlternative(const CommandPattern& choice, Expansion& expansion) {
  using enum CommandPattern::Guard;
  RandomStream& random = expansion.random;
  const auto is_unusual = [](const CommandPattern& one) { return one.guard >= kBoundary; };
  if (std::ranges::any_of(choice.parts, is_unusual) && random.Chance(expansion.at.unusual))
    return DrawAmong(choice, is_unusual, random);
  for (const CommandPattern& one : choice.parts) {
    if (one.guard == kCounter && expansion.at.counter) return one;
    if (one.guard == kPercent && random.Chance({one.percent, 100})) return one;
  }
  return DrawAmong(
      choice, [](const CommandPattern& one) { return one.guard == kUsual; }, random);
}

void ExpandInAnyOrder(const std::vector<CommandPattern>& parts, Expansion& expansion) {
  if (parts.size() == 1) return Expand(parts[0], expansion);
  std::vector<const CommandPattern*> order;
  for (const CommandPattern& part : parts) {
    order.push_back(&part);
    std::swap(order.back(), order[expansion.random.Below(order.size())]);
  }
  for (const CommandPattern* part : order) Expand(*part, expansion);
}

// Returns the concatenation of the words that are drawn for `parts`.
std::string ExpandToWord(std::span<const CommandPattern> parts, Expansion& expansion) {
  Words& words = expansion.drawn.words;
  const ptrdiff_t before = std::ssize(words);
  for (const CommandPattern& part : parts) Expand(part, expansion);
  std::string word = absl::StrJoin(words.begin() + before, words.end(), "");
  words.erase(words.begin() + before, words.end());
  return word;
}

void ExpandRepeatedly(const CommandPattern& item, const CommandPattern& count,
                      Expansion& expansion) {
  const uint64_t rounds = std::stoull(ExpandToWord({&count, 1}, expansion));
  const uint64_t outer = expansion.round;
  for (expansion.round = 0; expansion.round < rounds; ++expansion.round) Expand(item, expansion);
  expansion.round = outer;
}

}  // namespace

std::shared_ptr<const CommandPattern> ComputedPattern(std::string (*draw)(Expansion&)) {
  return std::make_shared<const CommandPattern>(
      CommandPattern{.kind = CommandPattern::kComputed, .draw = draw});
}

absl::StatusOr<std::shared_ptr<const CommandPattern>> ParsePattern(std::string_view text,
                                                                   const PatternRules& rules) {
  return PatternParser(text, &rules).Parse();
}

void Expand(const CommandPattern& pattern, Expansion& expansion) {
  Words& words = expansion.drawn.words;
  expansion.drawn.invalid |= pattern.guard == CommandPattern::kInvalid;
  switch (pattern.kind) {
    case CommandPattern::kLiteral:
      return words.push_back(pattern.text);
    case CommandPattern::kRange: {
      const uint64_t above =
          expansion.random.Below(static_cast<uint64_t>(pattern.high - pattern.low) + 1);
      return words.push_back(std::to_string(pattern.low + static_cast<int64_t>(above)));
    }
    case CommandPattern::kComputed:
      return words.push_back(pattern.draw(expansion));
    case CommandPattern::kRule: {
      const auto bound = expansion.at.bound.find(pattern.text);
      if (bound == expansion.at.bound.end() || bound->second.empty())
        return Expand(*pattern.rule, expansion);
      return words.push_back(bound->second[expansion.random.Below(bound->second.size())]);
    }
    case CommandPattern::kJoined:
      return words.push_back(ExpandToWord(pattern.parts, expansion));
    case CommandPattern::kRepeated:
      return ExpandRepeatedly(pattern.parts[0], pattern.parts[1], expansion);
    case CommandPattern::kSequence:
      for (const CommandPattern& part : pattern.parts) Expand(part, expansion);
      return;
    case CommandPattern::kAnyOrder:
      return ExpandInAnyOrder(pattern.parts, expansion);
    case CommandPattern::kChoice:
      return Expand(DrawAlternative(pattern, expansion), expansion);
  }
}

}  // namespace paxosstore::sim
