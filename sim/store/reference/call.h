// One execution of one command in the reference model: its arguments, and its access to the keys.
//
// Errors are sticky. After the first one, all keys appear to be missing, changes have no effect,
// and the error becomes the reply. So a command that reads before it writes needs no error checks.
#ifndef PAXOSSTORE_SIM_STORE_REFERENCE_CALL_H_
#define PAXOSSTORE_SIM_STORE_REFERENCE_CALL_H_

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>

#include "core/model/reply.h"
#include "sim/store/reference/choices.h"
#include "sim/store/reference/state.h"
#include "sim/store/reference/time_bounds.h"

namespace paxosstore::sim::reference {

using model::Reply;

// The state that the commands of one request share, on one path through its choices.
struct Execution {
  State state;
  const TimeBounds& time;
  Choices& choices;
  Set alive = {};             // the keys that were found not to have expired
  bool unknown_form = false;  // the model does not know one of the commands, or its arguments
  bool undecidable = false;   // a command has too many possible effects to list them
};

// Returns the number if `text` is the usual decimal form of a 64-bit integer.
std::optional<int64_t> ToInteger(std::string_view text);

class Call {
 public:
  // `seen` is the reply that the client got, or null. All arguments must outlive the call.
  Call(std::span<const std::string> args, const Reply* seen, Execution* execution)
      : args_(args), seen_(seen), execution_(*execution) {}

  // The arguments do not include the name of the command. If an argument is missing or is no
  // integer, the form of the command is unknown: clients of the simulator make no syntax errors.
  size_t size() const { return args_.size(); }
  const std::string& operator[](size_t index);
  std::span<const std::string> From(size_t index) const;
  int64_t Integer(size_t index);
  // Returns true, and advances `*index`, if that argument is `option` (lower case) in any case.
  bool Take(size_t* index, std::string_view option) const;
  // Reports an unknown form unless `known`. Call it before any early return that depends on keys.
  void Require(bool known) { execution_.unknown_form |= !known; }

  // Returns null if the key is missing. A key that has expired is removed, and so stays gone. A
  // key that may have expired causes a choice.
  Entry* Find(const std::string& key);
  // Returns null if the key is missing. A key of another type is an error.
  template <typename T>
  const T* FindAs(const std::string& key) {
    const Entry* const entry = Find(key);
    if (entry == nullptr) return nullptr;
    const T* const value = std::get_if<T>(entry->value.get());
    if (value == nullptr) Fail("WRONGTYPE Operation against a key holding the wrong kind of value");
    return value;
  }
  // Like FindAs, but a missing key has an empty value.
  template <typename T>
  const T& Get(const std::string& key) {
    static const T kEmpty;
    const T* const value = FindAs<T>(key);
    return value == nullptr ? kEmpty : *value;
  }
  // Returns the value for a change, and creates a missing key. The key keeps its deadline. It is
  // removed after the command if it holds an empty collection.
  template <typename T>
  T& Edit(const std::string& key) {
    if (FindAs<T>(key) == nullptr) Put(key, T());
    return std::get<T>(error_.has_value() ? discarded_ = T() : Unshare(key));
  }
  // Replaces the value of any type and the deadline.
  void Put(const std::string& key, Value value, std::optional<Deadline> deadline = {});
  // Returns false if the key was missing.
  bool Erase(const std::string& key);

  // Causes a choice if the replica may not have known the time, which is then an error.
  void NeedTime();
  // Returns `can_be_true` or the opposite of `can_be_false`; if they differ, it causes a choice.
  bool Either(bool can_be_true, bool can_be_false);
  // Makes `text` the error of the command, unless it has one already. Returns the error.
  Reply Fail(std::string text);
  const std::optional<Reply>& error() const { return error_; }
  void ClearError() { error_.reset(); }

  // A command with several right replies follows the one that the client has seen, if that is one
  // of them. This is null if the client got no answer.
  const Reply* seen() const { return seen_; }
  Execution& execution() { return execution_; }

 private:
  Value& Unshare(const std::string& key);

  const std::span<const std::string> args_;
  const Reply* const seen_;
  Execution& execution_;
  std::optional<Reply> error_;
  Value discarded_;
};

}  // namespace paxosstore::sim::reference

#endif  // PAXOSSTORE_SIM_STORE_REFERENCE_CALL_H_
