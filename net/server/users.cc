#include "net/server/users.h"

#include <boost/asio/post.hpp>
#include <random>
#include <utility>

#include "core/model/script/script.h"  // Sha1Hex
#include "net/server/password_hash.h"

namespace paxosstore::net {
namespace {

// Takes as long for any text of the same length.
bool SameSecret(std::string_view a, std::string_view b) {
  int different = a.size() == b.size() ? 0 : 1;
  for (size_t i = 0; i < a.size() && i < b.size(); ++i) different |= a[i] ^ b[i];
  return different == 0;
}

}  // namespace

Users::Users(const std::vector<User>& users) {
  std::string all;
  for (const User& user : users) hashes_[user.name] = user.hash;
  for (const auto& [name, hash] : hashes_) all += name + " " + hash + "\n";
  if (!needed()) return;
  node_password_ = model::Sha1Hex("node of " + all);
  std::random_device random;
  for (int i = 0; i < 8; ++i) secret_ += std::to_string(random()) + " ";
  hasher_ = std::make_unique<boost::asio::thread_pool>(1);
}

Users::~Users() {
  *alive_ = false;
  if (hasher_ != nullptr) hasher_->stop();
}

std::string Users::Fingerprint(const std::string& name, const std::string& password) const {
  return model::Sha1Hex(secret_ + std::to_string(name.size()) + name + password);
}

void Users::Check(Executor* loop, const std::string& name, const std::string& password, Done done) {
  if (!needed()) return std::move(done)(name == "default");
  if (name == kNode) return std::move(done)(SameSecret(password, node_password_));
  // A name that does not exist takes as long as a wrong password.
  const auto found = hashes_.find(name);
  const bool exists = found != hashes_.end();
  std::string fingerprint = Fingerprint(name, password);
  const bool again = exists && SameSecret(right_.Lock().value[name], fingerprint);
  if (again) return std::move(done)(true);
  boost::asio::post(
      *hasher_, [this, alive = alive_, loop, name, password, exists,
                 hash = exists ? found->second : hashes_.begin()->second,
                 fingerprint = std::move(fingerprint), done = std::move(done)]() mutable {
        const bool right = SameSecret(CryptPassword(password, hash), hash) && exists;
        loop->Post([this, alive = std::move(alive), name = std::move(name),
                    fingerprint = std::move(fingerprint), done = std::move(done), right]() mutable {
          if (!*alive) return;
          if (right) right_.Lock().value[name] = std::move(fingerprint);
          std::move(done)(right);
        });
      });
}

}  // namespace paxosstore::net
