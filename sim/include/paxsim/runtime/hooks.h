// The hooks through which a program tells the simulator of failed assertions, rare choices, rare
// branches and decisions. They work without a simulator too.
#ifndef PAXSIM_RUNTIME_HOOKS_H_
#define PAXSIM_RUNTIME_HOOKS_H_

#include <paxsim/runtime/named.h>

#include <array>
#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

namespace paxsim {

// A function that is called when a CHECK fails, with the message "file:line: CHECK failed:
// condition (detail)". It must abort or throw. The default prints the message and aborts. The
// simulator installs a handler that throws, so that it can report the failing seed and continue
// with the next.
using CheckFailureHandler = void (*)(const std::string& message);

// Installs `handler` for this thread and returns the previous one; nullptr means the default.
CheckFailureHandler SetCheckFailureHandler(CheckFailureHandler handler);

namespace internal_check {
// These functions build the failure message, so that each CHECK compiles to only one call.
[[noreturn, gnu::cold]] void Fail(const char* file, int line, const char* condition);
[[noreturn, gnu::cold]] void Fail(const char* file, int line, const char* condition,
                                  const std::string& detail);
[[noreturn, gnu::cold]] void Fail(const char* file, int line, const char* condition,
                                  const std::string& a, const std::string& b);
// Calls the failure handler with the complete `message` of a CHECK that has failed elsewhere.
[[noreturn]] void FailWith(const std::string& message);

// Formats an operand of a failed comparison for the error message; "?" if it is not printable.
template <typename T>
std::string Show(const T& value) {
  if constexpr (requires { ToString(value); }) {
    return ToString(value);
  } else if constexpr (requires { std::to_string(value); }) {
    return std::to_string(value);
  } else if constexpr (requires { std::string(value); }) {
    return std::string(value);
  } else {
    return "?";
  }
}

template <typename A, typename B>
[[noreturn, gnu::cold, gnu::noinline]] void FailComparison(const char* file, int line,
                                                           const char* condition, const A& a,
                                                           const B& b) {
  Fail(file, line, condition, internal_check::Show(a), internal_check::Show(b));
}
}  // namespace internal_check

using BuggifyPoint = Named<struct BuggifyTag>;

// Decides when a BUGGIFY point fires, that is, makes its rare but legal choice. The simulator
// implements this interface deterministically.
class BuggifySource {
 public:
  // Returns whether the code at `point` should make its rare choice this time.
  virtual bool Fires(BuggifyPoint point) = 0;
  // Returns false if the BUGGIFY point is disabled for this whole simulation run.
  virtual bool MayFire(BuggifyPoint) { return true; }

 protected:
  ~BuggifySource() = default;
};

namespace internal_buggify {
// The object that decides which BUGGIFY points fire in this thread's simulation run. If it is null,
// no point fires.
inline constinit thread_local BuggifySource* source = nullptr;
inline bool Fires(BuggifyPoint point) {
  return __builtin_expect(source != nullptr, 0) && source->Fires(point);
}
}  // namespace internal_buggify

using RareBranch = Named<struct RareBranchTag>;

// Receives the rare branches that the code reaches. The simulator implements this interface.
class SometimesSink {
 public:
  virtual void Reach(RareBranch branch) = 0;

 protected:
  ~SometimesSink() = default;
};

namespace internal_sometimes {
// The object that counts the rare branches of this thread. If it is null, nothing is counted.
inline constinit thread_local SometimesSink* sink = nullptr;
inline void Reach(RareBranch branch) {
  if (sink != nullptr) sink->Reach(branch);
}
}  // namespace internal_sometimes

// The object of a decision that concerns no single object.
inline constexpr std::string_view kWholeNode;

// A place in the code that records decisions.
struct DecisionSite {
  const char* file;
  int line;
  const char* format;
};

// Receives the decisions of a thread. The simulator implements this interface.
class DecisionSink {
 public:
  // `text` is the site's format with the values in place.
  virtual void OnDecision(const DecisionSite& site, std::string_view object, std::string text) = 0;

 protected:
  ~DecisionSink() = default;
};

namespace internal_decision {

inline constinit thread_local DecisionSink* sink = nullptr;
inline constinit thread_local std::string_view current_object;

// A value is cut off after this many characters.
inline constexpr size_t kValueLengthMax = 160;

consteval size_t CountPlaces(std::string_view format) {
  size_t places = 0;
  for (size_t i = 1; i < format.size(); ++i) places += format[i - 1] == '{' && format[i] == '}';
  return places;
}

// A reference to a value of any printable type. It keeps the code of each site small.
struct Printable {
  template <typename T>
  Printable(const T& printed) : value(&printed), print(&Print<T>) {}  // NOLINT: implicit

  template <typename T>
  [[gnu::cold]] static std::string Print(const void* untyped) {
    return TextOf(*static_cast<const T*>(untyped));
  }

  template <typename T>
  static std::string TextOf(const T& typed) {
    if constexpr (std::is_same_v<T, bool>) {
      return typed ? "yes" : "no";
    } else if constexpr (std::is_integral_v<T>) {
      return std::to_string(typed);
    } else if constexpr (std::is_constructible_v<std::string, const T&>) {
      return std::string(typed);
    } else if constexpr (requires { typed.ToString(); }) {
      return typed.ToString();
    } else if constexpr (requires { ToString(typed); }) {
      return std::string(ToString(typed));
    } else if constexpr (requires { *typed; }) {
      return typed ? TextOf(*typed) : "none";
    } else {
      std::string text = "[";
      const char* separator = "";
      for (const auto& item : typed) {
        if (text.size() > kValueLengthMax) break;
        text.append(std::exchange(separator, ", ")).append(TextOf(item));
      }
      return text + "]";
    }
  }

  const void* value;
  std::string (*print)(const void*);
};

[[gnu::cold]] void Record(const DecisionSite& site, std::string_view object,
                          std::span<const Printable> values);

}  // namespace internal_decision

// Names the object on which this thread works, for classes that do not know their object's name.
// REQUIRES: the name outlives the scope, and no fiber is suspended inside the scope.
class DecisionScope {
 public:
  explicit DecisionScope(std::string_view object)
      : previous_(std::exchange(internal_decision::current_object, object)) {}
  ~DecisionScope() { internal_decision::current_object = previous_; }
  DecisionScope(const DecisionScope&) = delete;
  DecisionScope& operator=(const DecisionScope&) = delete;

 private:
  const std::string_view previous_;
};

// Returns the object of the innermost DecisionScope, or kWholeNode if there is none.
inline std::string_view CurrentObject() { return internal_decision::current_object; }

// Sends the decisions of this thread to `sink` while this object exists. A null sink discards them.
class ScopedDecisionSink {
 public:
  explicit ScopedDecisionSink(DecisionSink* sink)
      : previous_(std::exchange(internal_decision::sink, sink)) {}
  ~ScopedDecisionSink() { internal_decision::sink = previous_; }
  ScopedDecisionSink(const ScopedDecisionSink&) = delete;
  ScopedDecisionSink& operator=(const ScopedDecisionSink&) = delete;

 private:
  DecisionSink* const previous_;
  // An earlier run may have been abandoned inside a DecisionScope.
  const DecisionScope no_object_{kWholeNode};
};

}  // namespace paxsim

#endif  // PAXSIM_RUNTIME_HOOKS_H_
