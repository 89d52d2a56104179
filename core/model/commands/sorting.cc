// SORT, SORT_RO.
#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/cost.h"
#include "core/base/object_of_key.h"
#include "core/base/slices.h"
#include "core/model/arguments.h"
#include "core/model/collection.h"
#include "core/model/commands/families.h"
#include "core/model/errors.h"
#include "core/model/hashes/hash.h"
#include "core/model/lists/list.h"
#include "core/model/number.h"
#include "core/model/reply_budget.h"
#include "core/model/scattered.h"
#include "core/model/sorted_sets/score.h"
#include "core/model/sorted_sets/sorted_set.h"
#include "core/model/strings/string_value.h"

namespace paxosstore::model {
namespace {

struct SortOptions {
  std::optional<std::string_view> by;
  std::vector<std::string_view> get;
  std::string_view store;
  bool stores = false;
  bool descending = false;
  bool as_text = false;
  int64_t offset = 0;
  int64_t count = -1;  // the LIMIT count; negative means all elements

  // A BY pattern without a star means that the elements are not sorted.
  bool keeps_order() const { return by.has_value() && by->find('*') == std::string_view::npos; }
};

std::optional<Reply> ParseSort(const Command& command, SortOptions& options) {
  const auto& args = command.args;
  for (size_t i = 1; i < args.size(); ++i) {
    const size_t left = args.size() - i - 1;
    const auto is = [&](std::string_view name) { return EqualsIgnoreCase(args[i], name); };
    if (is("asc") || is("desc")) {
      options.descending = is("desc");
    } else if (is("alpha")) {
      options.as_text = true;
    } else if (is("limit") && left >= 2) {
      const auto offset = ParseInt64(ArgAt(args, i + 1)), count = ParseInt64(ArgAt(args, i + 2));
      if (!offset.has_value() || !count.has_value()) return NotAnIntegerError();
      options.offset = *offset;
      options.count = *count;
      i += 2;
    } else if (is("by") && left >= 1) {
      options.by = ArgAt(args, ++i);
    } else if (is("get") && left >= 1) {
      options.get.push_back(ArgAt(args, ++i));
    } else if (is("store") && left >= 1 && command.MayWrite()) {
      options.store = ArgAt(args, ++i);
      options.stores = true;
    } else {
      return SyntaxError();
    }
  }
  return std::nullopt;
}

// Returns the elements at `key`, or nullopt if its type cannot be sorted. The elements of a list or
// sorted set come in their own order.
std::optional<std::vector<std::string>> ElementsOf(Keyspace& keys, const std::string& key,
                                                   bool descending) {
  std::vector<std::string> elements;
  const KeyEntry* const entry = keys.Find(key);
  if (entry == nullptr) return elements;
  const auto take = [&](std::string_view element, auto&&) {
    elements.emplace_back(element);
    return true;
  };
  if (entry->type == KeyType::kList) {
    List(keys, key).Scan(descending ? End::kLeft : End::kRight,
                         [&](std::string_view, std::string_view value) { return take(value, 0); });
  } else if (entry->type == KeyType::kSet) {
    Scattered(keys, key, KeyType::kSet).ScanAll(take);
    std::ranges::sort(elements);
  } else if (entry->type == KeyType::kSortedSet) {
    const SortedSet set(keys, key);
    set.Scan({0, set.size()}, descending, take);
  } else {
    return std::nullopt;
  }
  return elements;
}

// Resolves the patterns of BY and GET: "weight_*" for a key, "user_*->age" for a field of a hash,
// "#" for the element itself.
class Patterns {
 public:
  Patterns(Keyspace& keys, std::string_view sorted_key)
      : keys_(keys), object_(keys.ObjectOf(sorted_key)) {}

  std::optional<std::string> Find(std::string_view pattern, const std::string& element) {
    if (budget_.exceeded()) return std::nullopt;
    std::optional<std::string> found = Look(pattern, element);
    budget_.Take(found.has_value() ? found->size() : 0);
    return found;
  }
  // Returns true if a pattern named a key with another tag, which this command may not read.
  bool leaves_object() const { return leaves_object_; }
  // Returns true if the reply budget is exceeded. From then on, Find returns nullopt.
  bool found_too_much() const { return budget_.exceeded(); }

 private:
  std::optional<std::string> Look(std::string_view pattern, const std::string& element) {
    if (pattern == "#") return element;
    const size_t star = pattern.find('*');
    if (star == std::string_view::npos) return std::nullopt;
    size_t arrow = pattern.find("->", star);
    if (arrow != std::string_view::npos && arrow + 2 == pattern.size()) arrow = std::string::npos;
    const std::string key =
        std::string(pattern.substr(0, star)) + element +
        std::string(pattern.substr(star + 1, arrow - std::min(arrow, star + 1)));
    if (!BelongsTo(key, object_)) {
      leaves_object_ = true;
      return std::nullopt;
    }
    if (arrow != std::string_view::npos) {
      const Hash hash(keys_, key);
      return hash.wrong_type() ? std::nullopt : hash.Get(pattern.substr(arrow + 2));
    }
    const KeyEntry* const entry = keys_.Find(key);
    if (entry == nullptr || entry->type != KeyType::kString) return std::nullopt;
    return ReadString(keys_.elements(), *entry);
  }

  Keyspace& keys_;
  const std::string_view object_;
  bool leaves_object_ = false;
  ReplyBudget budget_;
};

struct Sortable {
  std::string element;
  std::optional<std::string> text;
  Score number;
};

// Computes the sort key of each element. Returns nullopt if a numeric weight is not a number.
std::optional<std::vector<Sortable>> Weigh(std::vector<std::string> elements,
                                           const SortOptions& options, Patterns& patterns) {
  std::vector<Sortable> weighed;
  for (std::string& element : elements) {
    Sortable item{std::move(element), {}, {}};
    item.text = options.by.has_value() ? patterns.Find(*options.by, item.element) : item.element;
    if (!options.as_text && item.text.has_value() && !item.text->empty()) {
      const std::optional<Score> number = ParseScore(*item.text);
      if (!number.has_value()) return std::nullopt;
      item.number = *number;
    }
    weighed.push_back(std::move(item));
  }
  return weighed;
}

bool SortedBefore(const Sortable& a, const Sortable& b, bool as_text) {
  if (as_text) return a.text < b.text;  // a missing weight sorts first
  return a.number != b.number ? a.number < b.number : a.element < b.element;
}

void KeepPart(std::vector<Sortable>& items, const SortOptions& options) {
  const int64_t size = std::ssize(items);
  const int64_t begin = std::clamp<int64_t>(options.offset, 0, size);
  const int64_t count = options.count < 0 ? size : options.count;
  items.erase(items.begin() + begin + std::min(count, size - begin), items.end());
  items.erase(items.begin(), items.begin() + begin);
}

Reply CrossesObjects() {
  return Reply::Error(
      "CROSSSLOT SORT would look at keys with another {tag} than the sorted one has");
}

Reply EvaluateSort(const Command& command, Keyspace& keys) {
  const std::string& key = command.args[0];
  SortOptions options;
  if (auto error = ParseSort(command, options)) return *std::move(error);
  if (options.stores && !BelongsTo(options.store, keys.ObjectOf(key))) return CrossesObjects();
  auto elements = ElementsOf(keys, key, options.keeps_order() && options.descending);
  if (!elements.has_value()) return WrongTypeError();

  Patterns patterns(keys, key);
  std::vector<Sortable> items;
  if (options.keeps_order()) {
    for (std::string& element : *elements) items.push_back({std::move(element), {}, {}});
  } else {
    auto weighed = Weigh(*std::move(elements), options, patterns);
    if (!weighed.has_value()) {
      return Reply::Error("ERR One or more scores can't be converted into double");
    }
    items = *std::move(weighed);
    std::ranges::stable_sort(items, [&](const Sortable& a, const Sortable& b) {
      Spend(kElementCopyCost);
      KeepWorking();
      return options.descending ? SortedBefore(b, a, options.as_text)
                                : SortedBefore(a, b, options.as_text);
    });
  }
  KeepPart(items, options);

  if (options.get.empty()) options.get.emplace_back("#");
  std::vector<std::optional<std::string>> found;
  for (const Sortable& item : items) {
    for (const std::string_view pattern : options.get) {
      found.push_back(patterns.Find(pattern, item.element));
    }
    if (patterns.found_too_much()) return ReplyBudget::Error();
  }
  if (patterns.leaves_object()) return CrossesObjects();
  if (options.stores) {
    keys.Erase(options.store);
    List list(keys, options.store);
    for (auto& value : found) list.Push(End::kRight, std::move(value).value_or(""));
    return Reply::Integer(std::ssize(found));
  }
  std::vector<Reply> replies;
  for (auto& value : found) {
    replies.push_back(value.has_value() ? Reply::Bulk(*std::move(value)) : Reply::Null());
  }
  return Reply::Array(std::move(replies));
}

}  // namespace

std::span<const CommandSpec> Sorting() {
  static constexpr CommandSpec kRows[] = {
      {"sort", -2, kGrow, 1, 1, 1, CommandGroup::kGeneric, "1.0.0",
       "Returns or stores the sorted elements of a list, set or sorted set", EvaluateSort,
       kKeyAfterStore, "The keys in BY, GET and STORE need the tag of the sorted key"},
      {"sort_ro", -2, kRead, 1, 1, 1, CommandGroup::kGeneric, "7.0.0",
       "Returns the sorted elements of a list, set or sorted set", EvaluateSort, 0,
       "The keys in BY and GET need the tag of the sorted key"},
  };
  return kRows;
}

}  // namespace paxosstore::model
