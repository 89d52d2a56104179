// Who may talk to this node: names with salted hashes of their passwords, as crypt(3) makes them.
// Without any, everybody may. A user may do everything; there are no rights.
//
// Hashing takes milliseconds on purpose, so one thread of its own does it, and spends at most a
// quarter of its time on wrong passwords. The last right password of each user needs no hashing.
// Other logins wait, and the one that is least likely to be part of a flood goes first.
#ifndef PAXOSSTORE_NET_SERVER_USERS_H_
#define PAXOSSTORE_NET_SERVER_USERS_H_

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "core/runtime/executor.h"
#include "net/server/options.h"

namespace paxosstore::net {

class Users {
 public:
  struct Login {
    std::string name;
    std::string password;
    uint64_t client = 0;    // Session::id
    std::string host = {};  // of the client
    uint32_t failures = 0;  // earlier failed logins on its connection
  };
  // kNotChecked: the login was cancelled, or other logins have gone first for kWaitMax.
  enum class Verdict : uint8_t { kRight, kWrong, kNotChecked };
  using Done = absl::AnyInvocable<void(Verdict) &&>;
  static constexpr std::chrono::seconds kWaitMax{5};

  // Destroy it while no other loop runs.
  explicit Users(const std::vector<User>& users);
  ~Users();
  Users(const Users&) = delete;
  Users& operator=(const Users&) = delete;

  bool needed() const { return !hashes_.empty(); }
  // Checks a password. `done` runs on `loop`, that of the caller, possibly inside the call.
  // REQUIRES: no other login of this client waits.
  void Check(Executor* loop, Login login, Done done);
  // The client has closed its side of the connection, so its login goes after all others.
  void Demote(uint64_t client);
  // The client's connection is closed, so its login ends without a check.
  void Cancel(uint64_t client);

  // The login with which messages travel to and from nodes with an older program (legacy_relay.h).
  // It works only between nodes that have the same users and hashes in their configuration.
  static constexpr std::string_view kNode = "(node)";
  const std::string& node_password() const { return node_password_; }

 private:
  struct Pending {
    Login login;
    std::string fingerprint;
    std::chrono::steady_clock::time_point since;
    Executor* loop;
    Done done;
    bool demoted = false;
  };

  std::string Fingerprint(const Login& login) const;
  bool IsRight(const Login& login) const;
  void RunHasher();
  // These need `mutex_`.
  const Pending& NextPending() const;
  void Finish(Pending& pending, Verdict verdict);
  void FinishAll(const std::string& fingerprint, Verdict verdict);

  std::map<std::string, std::string> hashes_;  // by name
  std::string node_password_;
  std::string secret_;  // of this process, for fingerprints
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
  std::thread hasher_;

  std::mutex mutex_;  // guards the rest
  std::condition_variable wake_;
  std::map<std::string, std::string> right_;  // the fingerprint of each user's last right password
  std::map<uint64_t, Pending> pending_;       // by client
  bool stopping_ = false;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_USERS_H_
