#include "sim/store/model/reference/commands.h"

#include <algorithm>
#include <map>

namespace paxosstore::sim::reference {

const CommandRow* FindRow(std::string_view name) {
  static const auto kByName = [] {
    std::map<std::string_view, const CommandRow*> rows;
    for (const auto family : {KeyCommands(), ExpiryCommands(), StringCommands(), HashCommands(),
                              ListCommands(), SetCommands(), SortedSetCommands(), StreamCommands(),
                              TableCommands(), ScriptCommands()}) {
      for (const CommandRow& row : family) rows[row.name] = &row;
    }
    return rows;
  }();
  const auto found = kByName.find(name);
  return found == kByName.end() ? nullptr : found->second;
}

Reply Execute(std::string_view name, std::span<const std::string> args, const Reply* seen,
              Execution* execution) {
  const CommandRow* const row = FindRow(name);
  if (row == nullptr || args.size() < row->args_min || args.size() > row->args_max) {
    execution->unknown_form = true;
    return Reply::Null();
  }
  Call call(args, seen, execution);
  Reply reply = row->run(call);
  std::erase_if(execution->state,
                [](const auto& key) { return IsEmptyCollection(*key.second.value); });
  return call.error().has_value() ? *call.error() : std::move(reply);
}

std::pair<ptrdiff_t, ptrdiff_t> ClampRange(int64_t first, int64_t last, size_t size) {
  const auto count = static_cast<int64_t>(size);
  const int64_t begin = std::clamp<int64_t>(first < 0 ? first + count : first, 0, count);
  return {begin, std::clamp<int64_t>((last < 0 ? last + count : last) + 1, begin, count)};
}

Reply AddToInteger(Call& call, std::string* text, int64_t amount, const char* not_a_number) {
  const std::optional<int64_t> number = ToInteger(*text);
  if (!number.has_value()) return call.Fail(not_a_number);
  if (amount > 0 ? *number > INT64_MAX - amount : *number < INT64_MIN - amount) {
    return call.Fail("ERR increment or decrement would overflow");
  }
  *text = std::to_string(*number + amount);
  return Reply::Integer(*number + amount);
}

Reply EndOfWait(Call& call) {
  const Reply* const seen = call.seen();
  if (seen != nullptr && (*seen == Reply::NullArray() || *seen == Reply::Null())) call.ClearError();
  return Reply::NullArray();
}

}  // namespace paxosstore::sim::reference
