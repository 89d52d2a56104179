// Salted password hashes in the format of crypt(3): "$y$...".
#ifndef PAXOSSTORE_NET_SERVER_PASSWORD_HASH_H_
#define PAXOSSTORE_NET_SERVER_PASSWORD_HASH_H_

#include <string>

#include "absl/status/statusor.h"
#include "core/runtime/system.h"

namespace paxosstore::net {

// Hashes a new password with a random salt. This deliberately takes milliseconds. Returns an error
// if the password is too long.
absl::StatusOr<std::string> HashPassword(System& system, const std::string& password);
// Returns false if no password could ever match `hash`.
bool IsPasswordHash(const std::string& hash);
// Hashes `password` with the method and salt of `hash`. The result equals `hash` if and only if the
// password is correct. It is empty if the method is unknown.
std::string CryptPassword(const std::string& password, const std::string& hash);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_PASSWORD_HASH_H_
