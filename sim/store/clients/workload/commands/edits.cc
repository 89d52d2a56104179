#include "sim/store/clients/workload/commands/edits.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "absl/strings/ascii.h"
#include "absl/strings/numbers.h"

namespace paxosstore::sim {
namespace {

template <typename Items>
const auto& DrawItemOf(const Items& items, RandomStream& random) {
  return items[random.Below(std::size(items))];
}

// Inserts, replaces or removes one byte. The new bytes have a meaning in some argument, or lie at
// the ends of the ranges of digits and letters.
void EditOneByte(std::string& word, RandomStream& random) {
  constexpr std::string_view kBytes = "-+.*([#> /019:@AZ_`az{";
  const size_t at = random.Below(word.size() + 1);
  const uint64_t kind = random.Below(3);
  if (kind != 0) word.erase(at, 1);
  if (kind != 1) word.insert(at, 1, DrawItemOf(kBytes, random));
}

void EditWord(std::string& word, RandomStream& random) {
  static const CommandForm& kOddWord = FormsOf("edits")[0];
  int64_t number = 0;
  const uint64_t kind = random.Below(4);
  if (kind == 0) {
    EditOneByte(word, random);
  } else if (kind > 1) {
    word = DrawCommand(kOddWord, {}, random).words[0];
  } else if (absl::SimpleAtoi(word, &number)) {
    const bool grows = number == INT64_MIN || (number < INT64_MAX && random.Below(2) == 0);
    word = std::to_string(number + (grows ? 1 : -1));
  } else {
    absl::AsciiStrToLower(&word);
  }
}

// Draws a few adjacent arguments of a command like `form`. They usually begin with an option.
Words DrawBorrowed(const CommandForm& form, const Occurrence& at, RandomStream& random) {
  for (int attempt = 0; attempt < 8; ++attempt) {
    const CommandForm& donor = random.Below(3) == 0 ? form : *DrawItemOf(FormsFor(at.type), random);
    if (donor.section != form.section || donor.name.starts_with("eval")) continue;
    Words words = DrawCommand(donor, at, random).words;
    std::vector<ptrdiff_t> options;
    for (auto word = words.begin() + 1; word != words.end(); ++word) {
      if (absl::ascii_isupper((*word)[0])) options.push_back(word - words.begin());
    }
    if (options.empty()) continue;
    words.erase(words.begin(), words.begin() + DrawItemOf(options, random));
    words.resize(std::min<size_t>(words.size(), 1 + random.Below(4)));
    return words;
  }
  return {at.other_key};
}

// Makes one edit. Of twelve, one drops an argument, two cut the line short, one appends a word,
// three add options of a similar command, and five alter a word. REQUIRES: there is an argument.
void EditLine(const CommandForm& form, const Occurrence& at, Words& words, RandomStream& random) {
  // The first argument is usually the key, whose change would make the line useless.
  const size_t first = words.size() > 2 && words[1] == at.key ? 2 : 1;
  const auto place =
      words.begin() + static_cast<ptrdiff_t>(first + random.Below(words.size() - first));
  const uint64_t kind = random.Below(12);
  if (kind == 0) {
    words.erase(place);
  } else if (kind < 3) {
    words.erase(place, words.end());
  } else if (kind == 3) {
    EditWord(words.emplace_back("1"), random);
  } else if (kind < 7) {
    const Words borrowed = DrawBorrowed(form, at, random);
    words.insert(kind == 4 ? place : words.end(), borrowed.begin(), borrowed.end());
  } else {
    EditWord(*place, random);
  }
}

// Returns true if a number in `words` may make a string or a reply large, without exceeding its
// limit. Such a command would slow down the rest of the run.
bool MayBeCostly(const Words& words) {
  const std::string& name = words[0];
  return std::ranges::any_of(words, [&name](const std::string& word) {
    int64_t number = 0;
    if (!absl::SimpleAtoi(word.substr(word.starts_with('#') ? 1 : 0), &number)) return false;
    if (name == "SETRANGE") return number > 400 && number < 10 << 20;
    if (name == "SETBIT" || name == "BITFIELD") return number > 3000 && number < 80 << 20;
    return name.find("RAND") != name.npos && number < -1000 && number >= -1'000'000;
  });
}

}  // namespace

Words DrawEdited(const CommandForm& form, Occurrence at, RandomStream& random) {
  at.unusual = {random.Below(2), 4};
  while (true) {
    Words words = DrawCommand(form, at, random).words;
    // Most lines lose the option SEED, so that an edit at the end hits the arguments of Redis.
    if (words.size() > 3 && words[words.size() - 2] == "SEED" && random.Below(4) != 0)
      words.resize(words.size() - 2);
    for (int left = random.Below(4) == 0 ? 2 : 1; left > 0 && words.size() > 1; --left)
      EditLine(form, at, words, random);
    if (!MayBeCostly(words)) return words;
  }
}

}  // namespace paxosstore::sim
