#include "sim/store/model/reference/state.h"

#include <cstdio>

namespace paxosstore::sim::reference {
namespace {

std::string Words(const std::string& text) { return "\"" + text + "\""; }

template <typename Container, typename Describe>
std::string Joined(const Container& items, Describe describe) {
  std::string text;
  for (const auto& item : items) text += (text.empty() ? "" : ", ") + describe(item);
  return text;
}

std::string Words(const Hash& hash) {
  const auto field = [](const auto& one) { return one.first + ": " + Words(one.second); };
  return "{" + Joined(hash, field) + "}";
}

std::string Words(const List& list) {
  return "[" + Joined(list, [](const std::string& element) { return Words(element); }) + "]";
}

std::string Words(const Set& set) {
  return "{" + Joined(set, [](const std::string& member) { return member; }) + "}";
}

std::string Words(const SortedSet& set) {
  const auto member = [](const auto& one) {
    char score[32];
    std::snprintf(score, sizeof(score), "%.17g", one.second);
    return one.first + ": " + score;
  };
  return "{" + Joined(set, member) + "}";
}

std::string Words(const StreamValue& stream) {
  const auto entry = [](const auto& one) {
    return std::to_string(one.first.first) + "-" + std::to_string(one.first.second) + ": " +
           Words(one.second);
  };
  return "{" + Joined(stream.entries, entry) + "}";
}

std::string Words(const TableValue& table) {
  const auto cell = [](const TableValue::Cell& one) -> std::string {
    if (const auto* number = std::get_if<int64_t>(&one)) return std::to_string(*number);
    const auto* text = std::get_if<std::string>(&one);
    return text == nullptr ? "NULL" : Words(*text);
  };
  const auto row = [&](const auto& one) { return "(" + Joined(one.second, cell) + ")"; };
  return "{" + Joined(table.rows, row) + "}";
}

std::string Words(const Entry& entry) {
  return std::visit([](const auto& value) { return Words(value); }, *entry.value);
}

template <typename Collection>
bool IsEmpty(const Value& value) {
  const auto* collection = std::get_if<Collection>(&value);
  return collection != nullptr && collection->empty();
}

}  // namespace

bool operator==(const Entry& a, const Entry& b) {
  return a.deadline == b.deadline && (a.value == b.value || *a.value == *b.value);
}

std::partial_ordering operator<=>(const Entry& a, const Entry& b) {
  if (a.deadline != b.deadline || a.value == b.value) return a.deadline <=> b.deadline;
  return *a.value <=> *b.value;
}

std::string TypeOf(const Value& value) {
  constexpr const char* kNames[] = {"string", "hash", "list", "set", "zset", "stream", "table"};
  return kNames[value.index()];
}

bool IsEmptyCollection(const Value& value) {
  return IsEmpty<Hash>(value) || IsEmpty<List>(value) || IsEmpty<Set>(value) ||
         IsEmpty<SortedSet>(value);
}

uint64_t BytesOf(const State& state) { return 512 + 4 * InWords(state).size(); }

std::string InWords(const State& state) {
  const auto key = [](const auto& one) {
    return one.first + " = " + Words(one.second) + (one.second.deadline ? " (expiring)" : "");
  };
  return state.empty() ? "no key" : Joined(state, key);
}

}  // namespace paxosstore::sim::reference
