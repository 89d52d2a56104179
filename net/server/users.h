// Who may talk to this node: names with salted hashes of their passwords, as crypt(3) makes them.
// Without any, everybody may. A user may do everything; there are no rights.
#ifndef PAXOSSTORE_NET_SERVER_USERS_H_
#define PAXOSSTORE_NET_SERVER_USERS_H_

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "boost/asio/thread_pool.hpp"
#include "core/runtime/executor.h"
#include "net/server/locked.h"
#include "net/server/options.h"

namespace paxosstore::net {

class Users {
 public:
  using Done = absl::AnyInvocable<void(bool right) &&>;

  // Destroy it while no other loop runs.
  explicit Users(const std::vector<User>& users);
  ~Users();
  Users(const Users&) = delete;
  Users& operator=(const Users&) = delete;

  bool needed() const { return !hashes_.empty(); }
  // Whether the password is right. `done` runs on `loop`, that of the caller, possibly inside the
  // call. Hashing takes milliseconds on purpose, so a thread of its own does it. The last right
  // password of each user is recognised at once.
  void Check(Executor* loop, const std::string& name, const std::string& password, Done done);

  // The login with which messages travel to and from nodes with an older program (legacy_relay.h).
  // It works only between nodes that have the same users and hashes in their configuration.
  static constexpr std::string_view kNode = "(node)";
  const std::string& node_password() const { return node_password_; }

 private:
  std::string Fingerprint(const std::string& name, const std::string& password) const;

  std::map<std::string, std::string> hashes_;  // by name
  std::string node_password_;
  std::string secret_;  // of this process, for fingerprints
  // The fingerprint of each user's last right password.
  Locked<std::map<std::string, std::string>> right_;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
  std::unique_ptr<boost::asio::thread_pool> hasher_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_USERS_H_
