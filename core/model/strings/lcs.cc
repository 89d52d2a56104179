// LCS: the longest common subsequence of two strings.
#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/cost.h"
#include "core/base/slices.h"
#include "core/model/arguments.h"
#include "core/model/commands/families.h"
#include "core/model/errors.h"
#include "core/model/number.h"
#include "core/model/strings/string_value.h"

namespace paxosstore::model {
namespace {

// The maximum size of the table of lengths, which has a cell for each pair of prefixes.
constexpr uint64_t kCellsMax = uint64_t{1} << 25;

struct LcsOptions {
  bool length = false, positions = false, match_lengths = false;
  int64_t least = 0;
};

std::optional<Reply> Parse(const Command& command, LcsOptions& options) {
  const auto& args = command.args;
  for (size_t i = 2; i < args.size(); ++i) {
    if (EqualsIgnoreCase(args[i], "idx")) {
      options.positions = true;
    } else if (EqualsIgnoreCase(args[i], "len")) {
      options.length = true;
    } else if (EqualsIgnoreCase(args[i], "withmatchlen")) {
      options.match_lengths = true;
    } else if (EqualsIgnoreCase(args[i], "minmatchlen") && i + 1 < args.size()) {
      const std::optional<int64_t> least = ParseInt64(ArgAt(args, ++i));
      if (!least.has_value()) return NotAnIntegerError();
      options.least = std::max<int64_t>(*least, 0);
    } else {
      return SyntaxError();
    }
  }
  if (!options.length || !options.positions) return std::nullopt;
  return Reply::Error("ERR If you want both the length and indexes, please just use IDX.");
}

Reply Positions(size_t first, size_t last) {
  return Reply::Array(
      {Reply::Integer(static_cast<int64_t>(first)), Reply::Integer(static_cast<int64_t>(last))});
}

class CommonSubsequence {
 public:
  CommonSubsequence(std::string_view a, std::string_view b)
      : a_(a), b_(b), lengths_((a.size() + 1) * (b.size() + 1)) {
    for (size_t i = 1; i <= a.size() && KeepWorking(); ++i) {
      Spend(kByteCost, sizeof(At(0, 0)) * b.size());
      for (size_t j = 1; j <= b.size(); ++j) {
        At(i, j) =
            a[i - 1] == b[j - 1] ? At(i - 1, j - 1) + 1 : std::max(At(i - 1, j), At(i, j - 1));
      }
    }
  }
  int64_t length() { return At(a_.size(), b_.size()); }

  // Walks back from the ends; `matches` gets the runs of equal characters, the last one first.
  std::string Text(const LcsOptions& options, std::vector<Reply>& matches) {
    std::string text;
    size_t run = 0, i = a_.size(), j = b_.size();
    const auto end_run = [&] {
      if (run > 0 && static_cast<int64_t>(run) >= options.least) {
        std::vector<Reply> match = {Positions(i, i + run - 1), Positions(j, j + run - 1)};
        if (options.match_lengths) match.push_back(Reply::Integer(static_cast<int64_t>(run)));
        matches.push_back(Reply::Array(std::move(match)));
      }
      run = 0;
    };
    while (i > 0 && j > 0) {
      if (a_[i - 1] == b_[j - 1]) {
        text += a_[i - 1];
        ++run;
        --i, --j;
      } else {
        end_run();
        (At(i - 1, j) > At(i, j - 1) ? i : j) -= 1;
      }
    }
    end_run();
    std::ranges::reverse(text);
    return text;
  }

 private:
  uint32_t& At(size_t i, size_t j) { return lengths_[i * (b_.size() + 1) + j]; }

  const std::string_view a_, b_;
  std::vector<uint32_t> lengths_;
};

Reply EvaluateLcs(const Command& command, Keyspace& keys) {
  std::string values[2];
  for (size_t i = 0; i < 2; ++i) {
    const KeyEntry* entry = keys.Find(command.args[i]);
    if (HoldsOther(entry, KeyType::kString)) {
      return Reply::Error("ERR The specified keys must contain string values");
    }
    if (entry != nullptr) values[i] = ReadString(keys.elements(), *entry);
  }
  LcsOptions options;
  if (std::optional<Reply> error = Parse(command, options)) return *std::move(error);
  if ((values[0].size() + 1) * (values[1].size() + 1) > kCellsMax) {
    return Reply::Error("ERR String too long for LCS");
  }
  CommonSubsequence common(values[0], values[1]);
  if (options.length) return Reply::Integer(common.length());
  std::vector<Reply> matches;
  std::string text = common.Text(options, matches);
  if (!options.positions) return Reply::Bulk(std::move(text));
  return Reply::Map({Reply::Bulk("matches"), Reply::Array(std::move(matches)), Reply::Bulk("len"),
                     Reply::Integer(common.length())});
}

}  // namespace

std::span<const CommandSpec> Lcs() {
  static constexpr CommandSpec kRows[] = {
      {"lcs", -3, kRead, 1, 2, 1, CommandGroup::kString, "7.0.0",
       "Returns the longest common subsequence of two values", EvaluateLcs, 0,
       "The product of both lengths is at most 33,554,432"},
  };
  return kRows;
}

}  // namespace paxosstore::model
