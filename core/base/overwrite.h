// Assigns to a string that is reused for many similar values, such as keys or command names.
#ifndef PAXOSSTORE_CORE_BASE_OVERWRITE_H_
#define PAXOSSTORE_CORE_BASE_OVERWRITE_H_

#include <string>
#include <string_view>

namespace paxosstore {

// Makes `to` a copy of `from`. If the size stays the same, this takes a third of the instructions
// of std::string::assign. REQUIRES: the two do not overlap.
inline void Overwrite(std::string& to, std::string_view from) {
  if (to.size() == from.size()) {
    from.copy(to.data(), from.size());
  } else {
    to = from;
  }
}

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_BASE_OVERWRITE_H_
