// The commands SORT and SORT_RO.
#include <algorithm>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "sim/store/model/reference/commands.h"

namespace paxosstore::sim::reference {
namespace {

std::string TagOf(const std::string& key) {
  const size_t open = key.find('{'), close = key.find('}', open);
  return close == key.npos || close == open + 1 ? key : key.substr(open + 1, close - open - 1);
}

// Returns the value that a pattern of BY or GET names for `element`, and adds its key's tag to
// `tags`.
Reply LookUpPattern(Call& call, const std::string& pattern, const std::string& element, Set* tags) {
  const size_t star = pattern.find('*'), arrow = pattern.find("->", star);
  if (star == pattern.npos) return pattern == "#" ? Reply::Bulk(element) : Reply::Null();
  const std::string field = arrow == pattern.npos ? "" : pattern.substr(arrow + 2);
  const std::string key =
      pattern.substr(0, field.empty() ? pattern.npos : arrow).replace(star, 1, element);
  tags->insert(TagOf(key));
  const Entry* const entry = call.Find(key);
  const Value* const value = entry == nullptr ? nullptr : entry->value.get();
  if (field.empty()) return BulkOrNull(std::get_if<std::string>(value));
  const Hash* const hash = std::get_if<Hash>(value);
  return BulkOrNull(hash != nullptr && hash->contains(field) ? &hash->at(field) : nullptr);
}

// A set has no order of its own, so `reversed` does not apply to it.
List ElementsToSort(Call& call, bool reversed) {
  const Entry* const entry = call.Find(call[0]);
  const Value* const value = entry == nullptr ? nullptr : entry->value.get();
  if (const Set* const set = std::get_if<Set>(value)) return List(set->begin(), set->end());
  List elements;
  if (const SortedSet* const set = std::get_if<SortedSet>(value)) {
    for (const auto& [score, member] : RankingOf(*set)) elements.push_back(member);
  } else {
    elements = call.Get<List>(call[0]);
  }
  if (reversed) std::ranges::reverse(elements);
  return elements;
}

// Equal numbers are ordered by their elements. Equal texts keep their order, and missing ones are
// the least.
List SortedElements(Call& call, const CallOptions& options, Set* tags) {
  const bool descending = options.At("desc") > options.At("asc");
  const std::string by = options.Has("by") ? call[options.At("by")] : "#";
  if (options.Has("by") && by.find('*') == by.npos) return ElementsToSort(call, descending);
  List elements = ElementsToSort(call, /*reversed=*/false);
  std::map<std::string, std::pair<double, std::string>> weights;
  for (const std::string& element : elements) {
    const Reply weight = LookUpPattern(call, by, element, tags);
    if (options.Has("alpha")) {
      weights[element] = {weight == Reply::Null() ? 0 : 1, weight.text};
    } else if (const std::optional<double> number =
                   ToReal<double>(weight.text.empty() ? "0" : weight.text)) {
      weights[element] = {*number, element};
    } else {
      call.Fail("ERR One or more scores can't be converted into double");
      return {};
    }
  }
  std::ranges::stable_sort(elements, [&](const std::string& a, const std::string& b) {
    return descending ? weights[b] < weights[a] : weights[a] < weights[b];
  });
  return elements;
}

template <Access kAccess>
Reply SortKey(Call& call) {
  const CallOptions options(
      call, 1, {{"asc"}, {"desc"}, {"alpha"}, {"by", 1}, {"get", 1}, {"limit", 2}, {"store", 1}});
  call.Require(kAccess == kWrites || !options.Has("store"));
  List patterns;
  int64_t count = -1;
  for (const auto& [name, at] : options.all()) {
    if (name == "get") patterns.push_back(call[at]);
    if (name == "limit") count = call.Integer(at + 1);
  }
  if (patterns.empty()) patterns = {"#"};
  Set tags = {TagOf(call[0])};
  List elements = SortedElements(call, options, &tags), texts;
  KeepPage(elements, options.Integer("limit", 0), count);
  std::vector<Reply> items;
  for (const std::string& element : elements) {
    for (const std::string& pattern : patterns)
      texts.push_back(items.emplace_back(LookUpPattern(call, pattern, element, &tags)).text);
  }
  // Several tags are allowed within a declared object.
  if (call.Either(tags.size() > 1, call.execution().may_be_declared))
    call.Fail("CROSSSLOT SORT would look at keys with another {tag} than the sorted one has");
  if (!options.Has("store")) return Reply::Array(std::move(items));
  call.Put(call[options.At("store")], texts);
  return Count(texts.size());
}

}  // namespace

std::span<const CommandRow> SortCommands() {
  static constexpr CommandRow kRows[] = {
      {"sort", kWrites, 1, CommandRow::kAny, SortKey<kWrites>},
      {"sort_ro", kReads, 1, CommandRow::kAny, SortKey<kReads>},
  };
  return kRows;
}

}  // namespace paxosstore::sim::reference
