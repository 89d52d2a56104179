#include "sim/store/model/reference/call.h"

#include <algorithm>
#include <cctype>
#include <cerrno>
#include <charconv>
#include <cmath>
#include <cstdlib>
#include <memory>
#include <type_traits>

namespace paxosstore::sim::reference {

std::optional<int64_t> ToInteger(std::string_view text) {
  int64_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  if (std::to_string(number) != text) return std::nullopt;
  return number;
}

std::optional<uint64_t> ToUnsigned(std::string_view text) {
  uint64_t number = 0;
  const bool fits =
      std::from_chars(text.data(), text.data() + text.size(), number).ec == std::errc();
  if (!fits || text.find_first_not_of("0123456789") != text.npos) return std::nullopt;
  return number;
}

template <typename Real>
std::optional<Real> ToReal(const std::string& text) {
  char* end = nullptr;
  errno = 0;
  const auto number =
      static_cast<Real>(std::is_same_v<Real, double> ? std::strtod(text.c_str(), &end)
                                                     : std::strtold(text.c_str(), &end));
  if (text.empty() || std::isspace(static_cast<unsigned char>(text[0])) != 0 ||
      end != text.c_str() + text.size() || std::isnan(number) ||
      (errno == ERANGE && (number == 0 || std::isinf(number)))) {
    return std::nullopt;
  }
  return number;
}
template std::optional<double> ToReal(const std::string& text);
template std::optional<long double> ToReal(const std::string& text);

std::string InLowerCase(std::string text) {
  for (char& c : text) c = static_cast<char>(c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
  return text;
}

const std::string& Call::operator[](size_t index) {
  static const std::string kMissing;
  Require(index < size());
  return index < size() ? args_[index] : kMissing;
}

std::span<const std::string> Call::From(size_t index) const {
  return args_.subspan(std::min(index, size()));
}

int64_t Call::Integer(size_t index, int64_t min, int64_t max) {
  const std::optional<int64_t> number = ToInteger((*this)[index]);
  return Require(number >= min && number <= max) ? *number : std::clamp<int64_t>(0, min, max);
}

std::string_view Call::Keyword(size_t index, std::initializer_list<std::string_view> words) {
  const auto found = std::ranges::find(words, InLowerCase((*this)[index]));
  return Require(found != words.end()) ? *found : *words.begin();
}

bool Call::Require(bool valid) {
  if (!valid) error_ = AnyError();
  return valid;
}

bool Call::SkipsChecks(const std::string& key) { return saw_success() && Find(key) == nullptr; }

void Call::ClearError() {
  if (error_ != AnyError()) error_.reset();
}

bool Call::Take(size_t* index, std::string_view option) const {
  if (*index >= size() || InLowerCase(args_[*index]) != option) return false;
  ++*index;
  return true;
}

Entry* Call::Find(const std::string& key) {
  const auto found = execution_.state.find(key);
  if (error_.has_value() || found == execution_.state.end()) return nullptr;
  const std::optional<TimeRange>& deadline = found->second.deadline;
  if (!deadline.has_value() || execution_.alive.contains(key)) return &found->second;
  const TimeBounds& bounds = execution_.time;
  if (Either(deadline->min <= bounds.expired_max, deadline->max > bounds.expired_min)) {
    expired_.insert(execution_.state.extract(found));
    return nullptr;
  }
  execution_.alive.insert(key);
  return &found->second;
}

void Call::Put(const std::string& key, Value value, std::optional<TimeRange> deadline) {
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

Reply Call::Finish(Reply reply) {
  std::erase_if(execution_.state,
                [](const auto& key) { return IsEmptyCollection(*key.second.value); });
  if (!failed()) return reply;
  execution_.state.merge(expired_);
  return *error_;
}

void Call::NeedTime() {
  const TimeBounds& time = execution_.time;
  // A blocking command may end without having asked for the time.
  const bool may_go_on = time.now_max >= 0 || execution_.may_have_waited;
  if (error_.has_value() || !Either(time.may_be_unknown, may_go_on)) return;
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
