#include "net/server/password_hash.h"

#include <crypt.h>

#include <array>
#include <memory>

namespace paxosstore::net {

std::string CryptPassword(const std::string& password, const std::string& setting) {
  if (password.find('\0') != std::string::npos) return "";  // crypt_r would truncate at the NUL
  const auto data = std::make_unique<crypt_data>();
  const char* const hash = crypt_r(password.c_str(), setting.c_str(), data.get());
  return hash == nullptr || *hash == '*' ? "" : hash;
}

absl::StatusOr<std::string> HashPassword(System& system, const std::string& password) {
  std::array<char, 16> salt;
  system.FillSecurely(salt);
  std::array<char, CRYPT_GENSALT_OUTPUT_SIZE> setting;
  if (crypt_gensalt_rn(nullptr, 0, salt.data(), salt.size(), setting.data(), setting.size()) ==
      nullptr)
    return absl::UnavailableError("cannot generate a salt");
  std::string hash = CryptPassword(password, setting.data());
  if (hash.empty())
    return absl::InvalidArgumentError("the password cannot be hashed: is it too long?");
  return hash;
}

bool IsPasswordHash(const std::string& hash) {
  // A hash begins with its method and salt, so hashing any password with it gives the same length.
  return hash.starts_with('$') && CryptPassword("", hash).size() == hash.size();
}

}  // namespace paxosstore::net
