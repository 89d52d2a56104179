// One execution of one command in the reference model: its arguments, and its access to the keys.
//
// Errors are sticky. After the first one, all keys appear to be missing, changes have no effect,
// and the error becomes the reply. So a command that reads before it writes needs no error checks.
// It must check all of its arguments before it returns an error of its data.
#ifndef PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_CALL_H_
#define PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_CALL_H_

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>

#include "sim/store/model/reference/choices.h"
#include "sim/store/model/reference/replies.h"
#include "sim/store/model/reference/state.h"
#include "sim/store/model/reference/time_bounds.h"

namespace paxosstore::sim::reference {

// The state that the commands of one request share while the model executes them. There is one
// Execution for each combination of nondeterministic choices.
struct Execution {
  State state;
  const TimeBounds& time;
  Choices& choices;
  Set alive = {};  // the keys that this execution has decided are not expired
  // True if the model does not know one of the commands or scripts.
  bool unknown_form = false;
  bool may_have_waited =
      false;  // False in a script or among several commands, where nothing blocks.
  bool may_be_declared = true;  // See Step::may_be_declared.
  bool undecidable = false;     // True if a command has too many possible effects to enumerate.
  Transport transport = Transport::kDirect;
};

// Parses `text` as a 64-bit integer in canonical decimal form. Returns nullopt for any other text.
std::optional<int64_t> ToInteger(std::string_view text);
// Parses a number without a sign, such as a cursor. Leading zeros are allowed.
std::optional<uint64_t> ToUnsigned(std::string_view text);
// Parses a `double` or `long double`. Returns nullopt for NaN, and for what the type cannot hold.
template <typename Real>
std::optional<Real> ToReal(const std::string& text);
std::string InLowerCase(std::string text);

class Call {
 public:
  // Prepares one command with the arguments `args` for execution. `seen` is the reply that the
  // client got, or null if it got none. All parameters must outlive the call.
  Call(std::span<const std::string> args, const Reply* seen, Execution* execution)
      : args_(args), seen_(seen), execution_(*execution) {}

  // Returns the number of arguments, not counting the name of the command.
  size_t size() const { return args_.size(); }
  // Returns the argument at `index`. If it is missing, the command is malformed.
  const std::string& operator[](size_t index);
  std::span<const std::string> From(size_t index) const;
  // Returns the argument at `index` as an integer. If it is none between `min` and `max`, the
  // command is malformed, and the result is some number in that range.
  int64_t Integer(size_t index, int64_t min = INT64_MIN, int64_t max = INT64_MAX);
  // Returns the one of the lower-case `words` that the argument at `index` equals, ignoring case.
  // If there is none, the command is malformed, and the result is the first word.
  std::string_view Keyword(size_t index, std::initializer_list<std::string_view> words);
  // Returns true and advances `*index` if the argument at `*index` equals `option`, ignoring case.
  // `option` must be in lower case.
  bool Take(size_t* index, std::string_view option) const;
  // Declares the command malformed unless `valid` is true, and returns `valid`. A malformed command
  // has no effect and may reply with any error, because the order of the checks is not specified.
  bool Require(bool valid);
  // Returns true if `key` is missing and the client got no error. Some commands may then reply
  // without checking their other arguments.
  bool SkipsChecks(const std::string& key);

  // Returns the entry of `key`, or null if the key is missing. An expired key is removed. If the
  // key may or may not have expired, the model explores both cases.
  Entry* Find(const std::string& key);
  // Returns the value of `key`, or null if the key is missing. If the key holds another type than
  // T, fails the command with WRONGTYPE and returns null.
  template <typename T>
  const T* FindAs(const std::string& key) {
    const Entry* const entry = Find(key);
    if (entry == nullptr) return nullptr;
    const T* const value = std::get_if<T>(entry->value.get());
    if (value == nullptr) Fail("WRONGTYPE Operation against a key holding the wrong kind of value");
    return value;
  }
  // Returns the value of `key`, or an empty T if the key is missing. Fails the command with
  // WRONGTYPE if the key holds another type.
  template <typename T>
  const T& Get(const std::string& key) {
    static const T kEmpty;
    const T* const value = FindAs<T>(key);
    return value == nullptr ? kEmpty : *value;
  }
  // Returns the value of `key` for modification, creating the key if it is missing. The key keeps
  // its expiry time. It is removed after the command if it holds an empty collection.
  template <typename T>
  T& Edit(const std::string& key) {
    if (FindAs<T>(key) == nullptr) Put(key, T());
    return std::get<T>(error_.has_value() ? discarded_ = T() : Unshare(key));
  }
  // Sets `key` to `value` with the expiry time `deadline`, replacing any old value and expiry time.
  void Put(const std::string& key, Value value, std::optional<TimeRange> deadline = {});
  // Removes `key`. Returns false if the key was missing.
  bool Erase(const std::string& key);

  // Declares that the command needs the current time. If the replica may not have known the time,
  // the model also explores the case in which the command fails with a CLOCKS error.
  void NeedTime();
  // Returns a boolean that may be nondeterministic. If both values are possible, the model explores
  // both; otherwise this returns `can_be_true`.
  bool Either(bool can_be_true, bool can_be_false);
  // Makes `text` the error of the command, unless it has one already. Returns the error.
  Reply Fail(std::string text);
  const std::optional<Reply>& error() const { return error_; }
  bool failed() const { return error_.has_value(); }
  // Forgets an error of the data. A malformed command stays malformed.
  void ClearError();
  // Ends the command, and returns its error or else `reply`. The store may have found an error
  // before it looked at a key, so after an error the expired keys are put back.
  Reply Finish(Reply reply);

  // Returns the reply that the client got, or null if it got none. A command with several correct
  // replies uses it to select the outcome that really happened.
  const Reply* seen() const { return seen_; }
  // Returns true if the client got a reply that is not an error.
  bool saw_success() const { return seen_ != nullptr && seen_->kind != Reply::Kind::kError; }
  Execution& execution() { return execution_; }

 private:
  Value& Unshare(const std::string& key);

  const std::span<const std::string> args_;
  const Reply* const seen_;
  Execution& execution_;
  std::optional<Reply> error_;
  Value discarded_;
  State expired_;  // the keys that this command has removed because they had expired
};

}  // namespace paxosstore::sim::reference

#endif  // PAXOSSTORE_SIM_STORE_MODEL_REFERENCE_CALL_H_
