#include "sim/store/model/reference/options.h"

#include <algorithm>

namespace paxosstore::sim::reference {

CallOptions::CallOptions(Call& call, size_t first, std::initializer_list<Spec> specs)
    : CallOptions(call, &first, specs) {
  call.Require(first == call.size());
}

CallOptions::CallOptions(Call& call, size_t* at, std::initializer_list<Spec> specs) : call_(call) {
  while (*at < call.size()) {
    const auto spec = std::ranges::find(specs, InLowerCase(call[*at]), &Spec::name);
    if (spec == specs.end() || *at + spec->values >= call.size()) return;
    given_.push_back({spec->name, *at + 1});
    *at += 1 + spec->values;
  }
}

size_t CallOptions::At(std::string_view name) const {
  const auto last = std::ranges::find(given_.rbegin(), given_.rend(), name, &Given::name);
  return last == given_.rend() ? 0 : last->at;
}

std::string_view CallOptions::OneOf(std::initializer_list<std::string_view> names) const {
  std::string_view found;
  for (const std::string_view name : names) {
    if (Has(name) && call_.Require(found.empty())) found = name;
  }
  return found;
}

int64_t CallOptions::Integer(std::string_view name, int64_t absent, int64_t min,
                             int64_t max) const {
  int64_t value = absent;
  for (const Given& option : given_) {
    if (option.name == name) value = call_.Integer(option.at, min, max);
  }
  return value;
}

}  // namespace paxosstore::sim::reference
