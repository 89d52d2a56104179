#include <paxsim/show.h>

#include <boost/core/demangle.hpp>

namespace paxsim {

std::string NameOfType(const std::type_info& type) {
  if (type == typeid(std::string)) return "string";
  const std::string name = boost::core::demangle(type.name());
  const size_t scope = name.rfind("::", name.find('<'));
  return scope == name.npos ? name : name.substr(scope + 2);
}

}  // namespace paxsim
