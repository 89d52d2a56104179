// DECISION(object, format, values...) records what a node has decided, and on which grounds:
//
//   DECISION(name, "rejects ballot {}, because it has promised {}", ballot, promised);
//
// `object` is the name of the object concerned, CurrentObject() or kWholeNode. `format` is a string
// literal that continues the node's name, and each {} in it stands for the next value. A wrong
// number of values does not compile. A value is an integer, a bool, a string, anything with a
// ToString, or a range, pointer or optional of these. Long values are shortened.
//
// The simulator adds the node, the virtual time and the source location, and shows decisions in the
// story and on the page of a run. Unless a run is being recorded, the macro tests one pointer and
// evaluates none of its arguments. They must therefore have no side effects. The same holds for the
// condition of DECISION_IF(condition, object, format, values...).
#ifndef PAXOSSTORE_CORE_BASE_DECISION_H_
#define PAXOSSTORE_CORE_BASE_DECISION_H_

#include <array>
#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

namespace paxosstore {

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

#define DECISION_IF(condition, object, format, ...)                                             \
  (__builtin_expect(::paxosstore::internal_decision::sink != nullptr, 0) && (condition)         \
       ? ::paxosstore::internal_decision::Record(                                               \
             {__FILE__, __LINE__, format}, (object),                                            \
             ::std::array<::paxosstore::internal_decision::Printable,                           \
                          ::paxosstore::internal_decision::CountPlaces(format)>{{__VA_ARGS__}}) \
       : static_cast<void>(0))

#define DECISION(object, ...) DECISION_IF(true, object, __VA_ARGS__)

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_BASE_DECISION_H_
