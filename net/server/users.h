// The users that may connect to this node: names with salted crypt(3) hashes of their passwords. If
// there are no users, no authentication is required. permissions.h enforces their rights.
//
// Hashing deliberately takes milliseconds, so it runs on a dedicated thread, which spends at most a
// quarter of its time on wrong passwords. The last correct password of each user needs no hashing.
// Other logins wait, and the one that is least likely to be part of a flood goes first.
#ifndef PAXOSSTORE_NET_SERVER_USERS_H_
#define PAXOSSTORE_NET_SERVER_USERS_H_

#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "core/runtime/runtime.h"
#include "core/runtime/system.h"
#include "net/server/options.h"

namespace paxosstore::net {

class Users {
 public:
  struct Login {
    std::string name;
    std::string password;
    // The id of the client's connection (Session::id).
    uint64_t client = 0;
    std::string host = {};  // the client's host
    // The number of earlier failed logins on the same connection.
    uint32_t failures = 0;
  };
  // The result of a password check. kNotChecked means that the login was cancelled, or has waited
  // behind others for kWaitMax.
  enum class Verdict : uint8_t { kRight, kWrong, kNotChecked };
  using Done = absl::AnyInvocable<void(Verdict) &&>;
  static constexpr Duration kWaitMax = Seconds(5);

  // Sets up authentication for `users`. `system` must outlive this object. Destroy it only while
  // no other event loop runs.
  Users(System* system, const std::vector<User>& users);
  ~Users();
  Users(const Users&) = delete;
  Users& operator=(const Users&) = delete;

  // Returns whether clients have to authenticate, which is the case if any users are configured.
  bool needed() const { return !users_.empty(); }
  // Returns the user with this name, or null. Without configured users, "default" is an
  // administrator. The result is valid as long as this object.
  const User* Find(const std::string& name) const;
  // Checks a password. `done` runs on `loop`, which must be the caller's loop, possibly inside the
  // call. REQUIRES: no other login of this client is pending.
  void Check(Executor* loop, Login login, Done done);
  // Moves the client's login behind all others, because the client has closed its side of the
  // connection.
  void Demote(uint64_t client);
  // Ends the client's login without a check, because its connection is closed.
  void Cancel(uint64_t client);

 private:
  struct Pending {
    Login login;
    std::string fingerprint;
    Instant since;
    Executor* loop;
    Done done;
    bool demoted = false;
  };

  std::string Fingerprint(const Login& login) const;
  bool IsRight(const Login& login) const;
  // Checks one waiting login, and schedules the next check. Runs on `hasher_`.
  void CheckNext();
  // Returns the waiting login to check next. This function and the next two require that `mutex_`
  // is held.
  const Pending& NextPending() const;
  void Finish(Pending& pending, Verdict verdict);
  void FinishAll(const std::string& fingerprint, Verdict verdict);

  System* const system_;
  std::map<std::string, User> users_;  // by name
  const User without_password_{"default", ""};
  // This process's random salt for password fingerprints, the fast hashes that recognize a repeated
  // login.
  std::string secret_;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
  // The event loop that hashes passwords, and its thread. Both are null if there are no users.
  std::unique_ptr<EventLoop> hasher_;
  std::unique_ptr<Thread> hasher_thread_;

  // Guards all fields below.
  std::mutex mutex_;
  // A fast salted hash of each user's last correct password, which lets a repeated login skip
  // crypt(3).
  std::map<std::string, std::string> right_;
  // The logins that wait for their password check, by client id.
  std::map<uint64_t, Pending> pending_;
  // Whether CheckNext is running or scheduled.
  bool checking_ = false;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_USERS_H_
