// Decides whether a command stays within the key prefixes to which a user is limited. The server
// applies these checks to a client's commands, and a script applies them to the commands it calls.
#ifndef PAXOSSTORE_CORE_MODEL_KEY_PREFIXES_H_
#define PAXOSSTORE_CORE_MODEL_KEY_PREFIXES_H_

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/command.h"
#include "core/model/reply.h"

namespace paxosstore::model {

// The prefixes of the keys and channels that a user may use. An empty list allows all names.
using KeyPrefixes = std::vector<std::string>;
// The maximum number of prefixes of one user. Each key is compared with all of them.
inline constexpr size_t kKeyPrefixesMax = 64;

bool IsWithin(const KeyPrefixes& prefixes, std::string_view name);

// Each of these functions returns a NOPERM error if its argument could reach a key or channel
// outside `prefixes`, and otherwise nullopt.
std::optional<Reply> CheckNameWithin(const KeyPrefixes& prefixes, std::string_view name);
std::optional<Reply> CheckGlobWithin(const KeyPrefixes& prefixes, std::string_view pattern);
std::optional<Reply> CheckCommandWithin(const KeyPrefixes& prefixes, const Command& command);

// Returns the script `source` with a first line that limits it to `prefixes`. The limit thereby
// reaches whichever node runs the script, and a version that does not know the line refuses the
// script. A client that writes such a line itself gains nothing, because a second one is an error.
std::string LimitScript(const KeyPrefixes& prefixes, std::string_view source);
// Removes the line of LimitScript from `source` and returns its prefixes. Returns an empty list if
// `source` does not begin with such a line.
KeyPrefixes TakeScriptLimit(std::string_view& source);

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_KEY_PREFIXES_H_
