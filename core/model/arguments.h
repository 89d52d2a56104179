// Checked access to the arguments of a command.
#ifndef PAXOSSTORE_CORE_MODEL_ARGUMENTS_H_
#define PAXOSSTORE_CORE_MODEL_ARGUMENTS_H_

#include <cstddef>
#include <span>
#include <string>

#include "core/base/check.h"

namespace paxosstore::model {

// Returns args[index]. Parsers read the value of an option with it, because a client may omit that
// value, and a forgotten test must not expose other memory. REQUIRES: index < args.size().
inline const std::string& ArgAt(std::span<const std::string> args, size_t index) {
  CHECK(index < args.size());
  return args[index];
}

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_ARGUMENTS_H_
