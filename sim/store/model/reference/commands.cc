#include "sim/store/model/reference/commands.h"

#include <algorithm>
#include <cmath>
#include <iomanip>
#include <map>
#include <sstream>

namespace paxosstore::sim::reference {

const CommandRow* FindRow(std::string_view name) {
  static const auto kByName = [] {
    std::map<std::string_view, const CommandRow*> rows;
    for (const auto family :
         {KeyCommands(), ExpiryCommands(), StringCommands(), HashCommands(), ListCommands(),
          SetCommands(), SortedSetCommands(), StreamCommands(), StreamGroupCommands(),
          StreamInfoCommands(), BitCommands(), SampleCommands(), SortCommands(), DumpCommands(),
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
  execution->unknown_form |= row == nullptr;
  if (row == nullptr || args.size() < row->args_min || args.size() > row->args_max)
    return AnyError();
  Call call(args, seen, execution);
  return call.Finish(row->run(call));
}

std::pair<ptrdiff_t, ptrdiff_t> ClampRange(int64_t first, int64_t last, size_t size) {
  const auto count = static_cast<int64_t>(size);
  const int64_t begin = std::clamp<int64_t>(first < 0 ? first + count : first, 0, count);
  return {begin, std::clamp<int64_t>(last < 0 ? last + count : last, begin - 1, count - 1) + 1};
}

std::pair<ptrdiff_t, ptrdiff_t> ClampStringRange(int64_t first, int64_t last, size_t size) {
  return ClampRange(first, std::max(last, -static_cast<int64_t>(size)), size);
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

std::string SumOfFractions(Call& call, const std::string& text, size_t index,
                           const char* not_a_number) {
  const auto number = ToReal<long double>(text), amount = ToReal<long double>(call[index]);
  call.Require(amount.has_value() && std::isfinite(*amount));
  if (!number.has_value()) call.Fail(not_a_number);
  const long double sum = number.value_or(0) + amount.value_or(0);
  if (!std::isfinite(sum)) call.Fail("ERR increment would produce NaN or Infinity");
  std::string digits = (std::ostringstream() << std::fixed << std::setprecision(17) << sum).str();
  while (digits.ends_with('0')) digits.pop_back();
  if (digits.ends_with('.')) digits.pop_back();
  return digits == "-0" ? "0" : digits;
}

void CheckTimeout(Call& call, size_t index) {
  // The store waits for about thirty years at most.
  const std::optional<long double> seconds = ToReal<long double>(call[index]);
  call.Require(seconds >= 0 && seconds <= 1e9);
}

std::span<const std::string> TakeKeys(Call& call, size_t* at) {
  const auto count = static_cast<size_t>(call.Integer((*at)++, 1));
  const std::span<const std::string> rest = call.From(*at);
  if (!call.Require(count <= rest.size())) return {};
  *at += count;
  return rest.first(count);
}

Reply PopFromFirstKey(Call& call, bool blocks, std::initializer_list<std::string_view> ends,
                      std::vector<Reply> (*pop)(Call&, const std::string&, bool, int64_t)) {
  size_t at = 0;
  if (blocks) CheckTimeout(call, at++);
  const std::span<const std::string> keys = TakeKeys(call, &at);
  const bool second = call.Keyword(at++, ends) != *ends.begin();
  const int64_t count = call.Take(&at, "count") ? call.Integer(at++, 1) : 1;
  call.Require(at == call.size());
  for (const std::string& key : keys) {
    const std::vector<Reply> popped = pop(call, key, second, count);
    if (!popped.empty()) return Reply::Array({Reply::Bulk(key), Reply::Array(popped)});
    if (blocks) MayIgnoreWrongType(call);
  }
  return blocks ? EndOfWait(call) : Reply::NullArray();
}

void MayIgnoreWrongType(Call& call) {
  if (!call.failed() || !call.execution().may_have_waited) return;
  if (call.Either(call.seen() == nullptr || call.saw_success(), !call.saw_success()))
    call.ClearError();
}

Reply EndOfWait(Call& call) {
  const Reply* const seen = call.execution().may_have_waited ? call.seen() : nullptr;
  if (seen != nullptr && (*seen == Reply::NullArray() || *seen == Reply::Null())) call.ClearError();
  return Reply::NullArray();
}

}  // namespace paxosstore::sim::reference
