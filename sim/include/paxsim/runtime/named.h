// An identifier that consists of a name. Any module can define more identifiers of a kind, so there
// is no central list of them.
#ifndef PAXSIM_RUNTIME_NAMED_H_
#define PAXSIM_RUNTIME_NAMED_H_

#include <paxsim/runtime/hash.h>

#include <cstdint>
#include <string_view>

namespace paxsim {

// A name, made a distinct type by Tag. Names are compared by their hashes. The default value is the
// empty name.
template <typename Tag>
class Named {
 public:
  constexpr Named() = default;
  // REQUIRES: the text of `name` outlives this object, as a string literal does.
  constexpr explicit Named(std::string_view name) : name_(name), hash_(HashOfName(name)) {}

  constexpr std::string_view name() const { return name_; }
  constexpr uint64_t hash() const { return hash_; }
  friend constexpr bool operator==(Named a, Named b) { return a.hash_ == b.hash_; }

 private:
  std::string_view name_;
  uint64_t hash_ = HashOfName("");
};

template <typename Tag>
constexpr std::string_view ToString(Named<Tag> named) {
  return named.name();
}

// Returns the identifier for the name of a constant, without its leading k: "kTinyGroup" gives
// "TinyGroup".
template <typename Identifier>
consteval Identifier NamedAfterConstant(std::string_view constant) {
  return Identifier(constant.substr(1));
}

}  // namespace paxsim

#endif  // PAXSIM_RUNTIME_NAMED_H_
