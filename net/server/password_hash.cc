#include "net/server/password_hash.h"

#include <crypt.h>

#include <cstdlib>
#include <memory>

namespace paxosstore::net {

std::string CryptPassword(const std::string& password, const std::string& setting) {
  if (password.find('\0') != std::string::npos) return "";  // crypt_r would truncate at the NUL
  const auto data = std::make_unique<crypt_data>();
  const char* const hash = crypt_r(password.c_str(), setting.c_str(), data.get());
  return hash == nullptr || *hash == '*' ? "" : hash;
}

absl::StatusOr<std::string> HashPassword(const std::string& password) {
  char* const setting = crypt_gensalt_ra(nullptr, 0, nullptr, 0);
  if (setting == nullptr) return absl::UnavailableError("cannot generate a salt");
  std::string hash = CryptPassword(password, setting);
  std::free(setting);
  if (hash.empty())
    return absl::InvalidArgumentError("the password cannot be hashed: is it too long?");
  return hash;
}

bool IsPasswordHash(const std::string& hash) {
  // A hash begins with its method and salt, so hashing any password with it gives the same length.
  return hash.starts_with('$') && CryptPassword("", hash).size() == hash.size();
}

}  // namespace paxosstore::net
