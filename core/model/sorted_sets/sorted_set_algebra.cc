// ZUNION, ZINTER, ZDIFF, and their relatives that count or store the result. The sources may be
// sets too, whose members have the score 1.
#include <algorithm>
#include <cstdint>
#include <functional>
#include <limits>
#include <numeric>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/container/btree_map.h"
#include "core/model/arguments.h"
#include "core/model/commands/families.h"
#include "core/model/errors.h"
#include "core/model/number.h"
#include "core/model/sorted_sets/sorted_set.h"

namespace paxosstore::model {
namespace {

enum class Combination : uint8_t { kUnion, kInter, kDiff };
enum class Use : uint8_t { kTell, kStore, kCount };

struct Request {
  std::span<const std::string> sources;
  std::vector<Score> weights;  // if empty, every weight is 1
  // Combines two scores. The second is nullopt if weighting it gave NaN (infinity times 0).
  Score (*merge)(Score, std::optional<Score>) = nullptr;
  bool scores = false;
  uint64_t most = std::numeric_limits<uint64_t>::max();
};

// Infinities that cancel each other count as 0.
Score AddScores(Score a, std::optional<Score> b) {
  return b.has_value() ? Sum(a, *b).value_or(Score()) : Score();
}
Score Least(Score a, std::optional<Score> b) { return std::min(a, b.value_or(a)); }
Score Greatest(Score a, std::optional<Score> b) { return std::max(a, b.value_or(a)); }

// Parses a WEIGHTS or AGGREGATE option. Returns the number of arguments consumed, or 0 if there is
// no such option.
size_t ParseMerging(std::span<const std::string> words, Request& request,
                    std::optional<Reply>& error) {
  const size_t sources = request.sources.size();
  if (EqualsIgnoreCase(ArgAt(words, 0), "weights") && words.size() > sources) {
    request.weights.clear();
    for (const std::string& word : words.subspan(1, sources)) {
      const std::optional<Score> weight = ParseScore(word);
      if (!weight.has_value()) error = Reply::Error("ERR weight value is not a float");
      request.weights.push_back(weight.value_or(Score()));
    }
    return sources + 1;
  }
  if (!EqualsIgnoreCase(ArgAt(words, 0), "aggregate") || words.size() < 2) return 0;
  const bool sum = EqualsIgnoreCase(ArgAt(words, 1), "sum"),
             min = EqualsIgnoreCase(ArgAt(words, 1), "min");
  if (!sum && !min && !EqualsIgnoreCase(ArgAt(words, 1), "max")) return 0;
  request.merge = sum ? AddScores : min ? Least : Greatest;
  return 2;
}

// Parses `args`, which begin with the number of keys. Returns an error reply, or nullopt on
// success.
std::optional<Reply> ParseCombination(std::string_view name, std::span<const std::string> args,
                                      Combination operation, Use use, Request& request) {
  request.merge = AddScores;
  const std::optional<int64_t> count = ParseInt64(args[0]);
  if (!count.has_value()) return NotAnIntegerError();
  if (*count < 1) {
    return Reply::Error("ERR at least 1 input key is needed for '" + std::string(name) +
                        "' command");
  }
  if (*count >= std::ssize(args)) return SyntaxError();
  request.sources = args.subspan(1, static_cast<size_t>(*count));
  std::optional<Reply> error;
  for (size_t i = request.sources.size() + 1; i < args.size() && !error.has_value();) {
    const bool merges = operation != Combination::kDiff && use != Use::kCount;
    const size_t words = merges ? ParseMerging(args.subspan(i), request, error) : 0;
    if (words > 0) {
      i += words;
    } else if (use == Use::kTell && EqualsIgnoreCase(args[i], "withscores")) {
      request.scores = true;
      ++i;
    } else if (use == Use::kCount && EqualsIgnoreCase(args[i], "limit") && i + 1 < args.size()) {
      const int64_t limit = ParseInt64(ArgAt(args, i + 1)).value_or(-1);
      if (limit < 0) error = NegativeError("LIMIT");
      request.most = limit > 0 ? static_cast<uint64_t>(limit) : Request().most;
      i += 2;
    } else {
      error = SyntaxError();
    }
  }
  return error;
}

using ScoredMembers = absl::btree_map<std::string, Score, std::less<>>;

// Visits the elements of `members`, but may leave out those that `wanted` lacks, unless it is null.
// `visit` may erase the visited member from `wanted`.
void VisitWanted(const Scattered& members, const ScoredMembers* wanted, Scattered::Visit visit) {
  // A lookup costs about as much as four steps of a scan.
  if (wanted == nullptr || wanted->size() * 4 > members.size()) return members.ScanAll(visit);
  for (const auto& [member, score] : ScoredMembers(*wanted)) {
    if (const std::optional<std::string> value = members.Get(member)) visit(member, *value);
  }
}

// Visits the members of a set or sorted set as VisitWanted does. Returns false if the key holds
// another type.
bool Visit(Keyspace& keys, const std::string& key, const ScoredMembers* wanted,
           Scattered::Visit visit) {
  const KeyEntry* entry = keys.Find(key);
  if (entry == nullptr) return true;
  if (entry->type == KeyType::kSortedSet) {
    VisitWanted(SortedSet(keys, key).members(), wanted, visit);
    return true;
  }
  if (entry->type != KeyType::kSet) return false;
  const std::string one = Encode(kScoreOfOne);
  VisitWanted(Scattered(keys, key, KeyType::kSet), wanted,
              [&](std::string_view member, std::string_view) { return visit(member, one); });
  return true;
}

// Returns the order in which to process the sources, which matters with infinite scores. As in
// Redis, the smallest source comes first. A difference keeps the order of the arguments.
std::vector<size_t> OrderOf(Keyspace& keys, Combination operation, const Request& request) {
  std::vector<size_t> order(request.sources.size());
  std::iota(order.begin(), order.end(), size_t{0});
  if (operation == Combination::kDiff) return order;
  std::ranges::stable_sort(order, {}, [&](size_t source) {
    const KeyEntry* const entry = keys.Find(request.sources[source]);
    return entry == nullptr ? 0 : entry->elements;
  });
  return order;
}

// Returns the union, intersection or difference of the sources, or nullopt if a key holds another
// type.
std::optional<ScoredMembers> Combine(Keyspace& keys, Combination operation,
                                     const Request& request) {
  ScoredMembers result;
  bool good = true;
  bool first = true;
  for (const size_t i : OrderOf(keys, operation, request)) {
    ScoredMembers next;
    const auto take = [&](std::string_view member, std::string_view bytes) {
      std::optional<Score> score = DecodeScore(bytes);
      if (!request.weights.empty()) score = Product(*score, request.weights[i]);
      if (first || operation == Combination::kUnion) score = score.value_or(Score());
      const auto found = result.find(member);
      const bool known = found != result.end();
      if (first || (operation == Combination::kUnion && !known)) {
        result.emplace(member, *score);
      } else if (operation == Combination::kUnion) {
        found->second = request.merge(found->second, score);
      } else if (known && operation == Combination::kInter) {
        next.emplace(member, request.merge(found->second, score));
      } else if (known) {
        result.erase(found);
      }
      return true;
    };
    const bool adds = first || operation == Combination::kUnion;
    good &= Visit(keys, request.sources[i], adds ? nullptr : &result, take);
    if (!first && operation == Combination::kInter) result = std::move(next);
    first = false;
  }
  if (!good) return std::nullopt;
  return result;
}

Reply TellCombined(const ScoredMembers& members, bool scores) {
  std::vector<std::pair<Score, std::string_view>> order;
  for (const auto& [member, score] : members) order.emplace_back(score, member);
  std::ranges::sort(order, [](const auto& a, const auto& b) {
    SpendOnCopy(0);  // A long sort can pause here.
    return a < b;
  });
  std::vector<Reply> items;
  for (const auto& [score, member] : order) {
    items.push_back(Reply::Bulk(std::string(member)));
    if (scores) items.push_back(Reply::Double(ToString(score)));
  }
  return scores ? Reply::Pairs(std::move(items)) : Reply::Array(std::move(items));
}

template <Combination kCombination, Use kUse>
Reply Evaluate(const Command& command, Keyspace& keys) {
  Request request;
  const std::span<const std::string> args = command.args;
  if (std::optional<Reply> error = ParseCombination(
          command.spec->name, args.subspan(kUse == Use::kStore), kCombination, kUse, request))
    return *std::move(error);
  const std::optional<ScoredMembers> members = Combine(keys, kCombination, request);
  if (!members.has_value()) return WrongTypeError();
  if (kUse == Use::kTell) return TellCombined(*members, request.scores);
  if (kUse == Use::kCount) {
    return Reply::Integer(static_cast<int64_t>(std::min<uint64_t>(members->size(), request.most)));
  }
  keys.Erase(args[0]);
  SortedSet target(keys, args[0]);
  for (const auto& [member, score] : *members) target.Put(member, score);
  return Reply::Integer(std::ssize(*members));
}

}  // namespace

std::span<const CommandSpec> SortedSetAlgebra() {
  using enum Combination;
  static constexpr CommandSpec kRows[] = {
      {"zdiff", -3, kRead, 0, 0, 0, CommandGroup::kSortedSet, "6.2.0",
       "Returns the members of the first set that no other has", Evaluate<kDiff, Use::kTell>, 1},
      {"zdiffstore", -4, kGrow, 1, 1, 1, CommandGroup::kSortedSet, "6.2.0",
       "Stores the result of ZDIFF", Evaluate<kDiff, Use::kStore>, 2},
      {"zinter", -3, kRead, 0, 0, 0, CommandGroup::kSortedSet, "6.2.0",
       "Returns the members that all sets have", Evaluate<kInter, Use::kTell>, 1},
      {"zintercard", -3, kRead, 0, 0, 0, CommandGroup::kSortedSet, "7.0.0",
       "Counts the members that all sets have", Evaluate<kInter, Use::kCount>, 1},
      {"zinterstore", -4, kGrow, 1, 1, 1, CommandGroup::kSortedSet, "2.0.0",
       "Stores the result of ZINTER", Evaluate<kInter, Use::kStore>, 2},
      {"zunion", -3, kRead, 0, 0, 0, CommandGroup::kSortedSet, "6.2.0",
       "Returns the members that any of the sets has", Evaluate<kUnion, Use::kTell>, 1},
      {"zunionstore", -4, kGrow, 1, 1, 1, CommandGroup::kSortedSet, "2.0.0",
       "Stores the result of ZUNION", Evaluate<kUnion, Use::kStore>, 2},
  };
  return kRows;
}

}  // namespace paxosstore::model
