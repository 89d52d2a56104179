// Parses the optional first line of a script, such as "#!lua flags=no-writes".
#ifndef PAXOSSTORE_CORE_MODEL_SCRIPT_SHEBANG_H_
#define PAXOSSTORE_CORE_MODEL_SCRIPT_SHEBANG_H_

#include <string>
#include <string_view>

namespace paxosstore::model {

struct Shebang {
  // The source after the shebang. It includes the line break, so line numbers stay the same.
  std::string_view body;
  bool read_only = false;
  std::string error;  // why the shebang line is invalid; empty if it is valid or absent
};
Shebang ParseShebang(std::string_view source);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_SCRIPT_SHEBANG_H_
