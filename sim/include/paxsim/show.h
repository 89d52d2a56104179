// Turns any value into text for traces and failure messages.
#ifndef PAXSIM_SHOW_H_
#define PAXSIM_SHOW_H_

#include <boost/pfr/core.hpp>
#include <ranges>
#include <sstream>
#include <string>
#include <string_view>
#include <type_traits>
#include <typeinfo>

namespace paxsim {

// Returns the name of a type without its namespaces, such as "AppendEntries".
std::string NameOfType(const std::type_info& type);

// Returns `value` as text. Uses the first of these that exists: a function ToString(value) in the
// namespace of the type, operator<<, the elements of a container, or the fields of a struct, as in
// "Write{3, 17}". A struct with a base class, an array or a union needs a ToString.
template <typename T>
std::string Show(const T& value) {
  std::string text;
  [[maybe_unused]] const auto add = [&text](const auto& part) {
    text += (text.empty() ? "" : ", ") + Show(part);
  };
  if constexpr (requires { std::string(ToString(value)); }) {
    return std::string(ToString(value));
  } else if constexpr (std::is_convertible_v<T, std::string_view>) {
    return '"' + std::string(std::string_view(value)) + '"';
  } else if constexpr (std::is_same_v<T, bool>) {
    return value ? "true" : "false";
  } else if constexpr (std::is_enum_v<T>) {
    return std::to_string(static_cast<long long>(value));
  } else if constexpr (std::is_arithmetic_v<T>) {
    return std::to_string(value);
  } else if constexpr (requires {
                         static_cast<bool>(value);
                         Show(*value);
                       }) {
    return value ? Show(*value) : "none";  // An address would differ from run to run.
  } else if constexpr (std::is_pointer_v<T>) {
    return value ? "pointer" : "none";
  } else if constexpr (requires(std::ostream & out) { out << value; }) {
    std::ostringstream out;
    out << value;
    return out.str();
  } else if constexpr (std::ranges::range<T>) {
    for (const auto& element : value) add(element);
    return "[" + text + "]";
  } else if constexpr (requires { typename T::first_type; }) {
    return Show(value.first) + ": " + Show(value.second);
  } else if constexpr (std::is_aggregate_v<T>) {
    boost::pfr::for_each_field(value, add);
    return NameOfType(typeid(T)) + "{" + text + "}";
  } else {
    return NameOfType(typeid(T));
  }
}

}  // namespace paxsim

#endif  // PAXSIM_SHOW_H_
