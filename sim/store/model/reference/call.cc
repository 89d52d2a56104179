#include "sim/store/model/reference/call.h"

#include <algorithm>
#include <charconv>
#include <memory>

namespace paxosstore::sim::reference {

std::optional<int64_t> ToInteger(std::string_view text) {
  int64_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  if (std::to_string(number) != text) return std::nullopt;
  return number;
}

const std::string& Call::operator[](size_t index) {
  static const std::string kMissing;
  Require(index < size());
  return index < size() ? args_[index] : kMissing;
}

std::span<const std::string> Call::From(size_t index) const {
  return args_.subspan(std::min(index, size()));
}

int64_t Call::Integer(size_t index) {
  // The limit keeps all arithmetic on indexes and times from overflowing.
  constexpr int64_t kLimit = int64_t{1} << 48;
  const int64_t number = ToInteger((*this)[index]).value_or(kLimit);
  const bool known = number > -kLimit && number < kLimit;
  Require(known);
  return known ? number : 0;
}

bool Call::Take(size_t* index, std::string_view option) const {
  const auto lower = [](char c) { return c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c; };
  if (*index >= size() || !std::ranges::equal(args_[*index], option, {}, lower)) return false;
  ++*index;
  return true;
}

Entry* Call::Find(const std::string& key) {
  const auto found = execution_.state.find(key);
  if (error_.has_value() || found == execution_.state.end()) return nullptr;
  const std::optional<Deadline>& deadline = found->second.deadline;
  if (!deadline.has_value() || execution_.alive.contains(key)) return &found->second;
  const TimeBounds& bounds = execution_.time;
  if (Either(deadline->min <= bounds.expired_max, deadline->max > bounds.expired_min)) {
    execution_.state.erase(found);
    return nullptr;
  }
  execution_.alive.insert(key);
  return &found->second;
}

void Call::Put(const std::string& key, Value value, std::optional<Deadline> deadline) {
  if (error_.has_value()) return;
  execution_.state[key] = {std::make_shared<Value>(std::move(value)), deadline};
}

bool Call::Erase(const std::string& key) {
  return Find(key) != nullptr && execution_.state.erase(key) > 0;
}

Value& Call::Unshare(const std::string& key) {
  std::shared_ptr<Value>& value = execution_.state.at(key).value;
  if (value.use_count() > 1) value = std::make_shared<Value>(*value);
  return *value;
}

void Call::NeedTime() {
  if (error_.has_value() || !Either(execution_.time.may_be_unknown, true)) return;
  Fail("CLOCKS not done: the clocks of the nodes differ too much to tell what time it is");
}

bool Call::Either(bool can_be_true, bool can_be_false) {
  return can_be_true && (!can_be_false || execution_.choices.Choose(2) == 1);
}

Reply Call::Fail(std::string text) {
  if (!error_.has_value()) error_ = Reply::Error(std::move(text));
  return *error_;
}

}  // namespace paxosstore::sim::reference
