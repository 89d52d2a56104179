#include "net/server/users.h"

#include <algorithm>
#include <ctime>
#include <random>
#include <tuple>
#include <utility>

#include "core/base/check.h"
#include "core/model/script/script.h"  // Sha1Hex
#include "net/server/password_hash.h"

namespace paxosstore::net {
namespace {

// After a wrong password, the hashing thread sleeps for this multiple of the time it has worked.
constexpr int kRestPerWork = 3;

// The sleep is based on CPU time. On a busy machine, elapsed time would make the sleeps, and
// therefore first logins, much too long.
std::chrono::nanoseconds ProcessorTimeOfThread() {
  timespec time{};
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
  return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

// Compares two secrets in a time that depends only on their lengths.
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
  hasher_ = std::thread([this] { RunHasher(); });
}

Users::~Users() {
  *alive_ = false;
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  wake_.notify_one();
  if (hasher_.joinable()) hasher_.join();
}

std::string Users::Fingerprint(const Login& login) const {
  return model::Sha1Hex(secret_ + std::to_string(login.name.size()) + " " + login.name +
                        login.password);
}

// Checking an unknown user name takes as long as checking a wrong password.
bool Users::IsRight(const Login& login) const {
  const auto found = hashes_.find(login.name);
  const std::string& hash = (found == hashes_.end() ? hashes_.begin() : found)->second;
  return SameSecret(CryptPassword(login.password, hash), hash) && found != hashes_.end();
}

void Users::Check(Executor* loop, Login login, Done done) {
  const auto decide = [&done](bool right) {
    std::move(done)(right ? Verdict::kRight : Verdict::kWrong);
  };
  if (!needed()) return decide(login.name == "default");
  if (login.name == kNode) return decide(SameSecret(login.password, node_password_));
  std::string fingerprint = Fingerprint(login);
  std::unique_lock lock(mutex_);
  const auto known = right_.find(login.name);
  if (known != right_.end() && SameSecret(known->second, fingerprint)) {
    lock.unlock();
    return decide(true);
  }
  const uint64_t client = login.client;
  CHECK(!pending_.contains(client));
  pending_.emplace(client, Pending{std::move(login), std::move(fingerprint),
                                   std::chrono::steady_clock::now(), loop, std::move(done)});
  wake_.notify_one();
}

void Users::Demote(uint64_t client) {
  const std::lock_guard lock(mutex_);
  if (const auto found = pending_.find(client); found != pending_.end())
    found->second.demoted = true;
}

void Users::Cancel(uint64_t client) {
  const std::lock_guard lock(mutex_);
  if (auto found = pending_.extract(client)) Finish(found.mapped(), Verdict::kNotChecked);
}

// Among logins of equal rank the newest connection goes first, so the backlog of a past flood
// delays no new client.
const Users::Pending& Users::NextPending() const {
  std::map<std::string_view, size_t> from_host;
  for (const auto& [client, pending] : pending_) ++from_host[pending.login.host];
  const auto rank = [&from_host](const auto& entry) {
    const auto& [client, pending] = entry;
    return std::tuple(pending.demoted, from_host[pending.login.host], pending.login.failures,
                      UINT64_MAX - client);
  };
  return std::ranges::min_element(pending_, {}, rank)->second;
}

void Users::Finish(Pending& pending, Verdict verdict) {
  pending.loop->Post([alive = alive_, done = std::move(pending.done), verdict]() mutable {
    if (*alive) std::move(done)(verdict);
  });
}

// Completes the logins that have this fingerprint, and fails those that have waited too long.
void Users::FinishAll(const std::string& fingerprint, Verdict verdict) {
  const auto now = std::chrono::steady_clock::now();
  for (auto it = pending_.begin(); it != pending_.end();) {
    const bool same = it->second.fingerprint == fingerprint;
    const bool ends = same || now - it->second.since > kWaitMax;
    if (ends) Finish(it->second, same ? verdict : Verdict::kNotChecked);
    it = ends ? pending_.erase(it) : std::next(it);
  }
}

void Users::RunHasher() {
  std::unique_lock lock(mutex_);
  for (;;) {
    wake_.wait(lock, [this] { return stopping_ || !pending_.empty(); });
    if (stopping_) return;
    const Login login = NextPending().login;
    lock.unlock();
    const auto began = ProcessorTimeOfThread();
    const bool right = IsRight(login);
    const auto worked = ProcessorTimeOfThread() - began;
    const std::string fingerprint = Fingerprint(login);
    lock.lock();
    if (right) right_[login.name] = fingerprint;
    FinishAll(fingerprint, right ? Verdict::kRight : Verdict::kWrong);
    if (!right) wake_.wait_for(lock, kRestPerWork * worked, [this] { return stopping_; });
  }
}

}  // namespace paxosstore::net
