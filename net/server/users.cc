#include "net/server/users.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "core/base/check.h"
#include "core/model/script/script.h"  // Sha1Hex
#include "net/server/password_hash.h"

namespace paxosstore::net {
namespace {

// After a wrong password, the hashing thread rests for this multiple of the time it has worked.
constexpr int kRestPerWork = 3;
constexpr size_t kFingerprintSaltBytes = 32;

Duration ProcessorTimeOf(const System& system) {
  const ProcessUsage usage = system.usage();
  return usage.user_time + usage.system_time;
}

// Compares two secrets in a time that depends only on their lengths.
bool SameSecret(std::string_view a, std::string_view b) {
  int different = a.size() == b.size() ? 0 : 1;
  for (size_t i = 0; i < a.size() && i < b.size(); ++i) different |= a[i] ^ b[i];
  return different == 0;
}

}  // namespace

Users::Users(System* system, const std::vector<User>& users) : system_(system) {
  for (const User& user : users) users_[user.name] = user;
  if (!needed()) return;
  secret_.resize(kFingerprintSaltBytes);
  system_->FillSecurely(secret_);
  hasher_ = system_->NewLoop();
  hasher_thread_ = system_->StartThread([loop = hasher_.get()] { loop->Run(); });
}

Users::~Users() {
  *alive_ = false;
  if (hasher_ != nullptr) hasher_->Stop();
  hasher_thread_.reset();
}

const User* Users::Find(const std::string& name) const {
  if (!needed()) return name == without_password_.name ? &without_password_ : nullptr;
  const auto found = users_.find(name);
  return found == users_.end() ? nullptr : &found->second;
}

std::string Users::Fingerprint(const Login& login) const {
  return model::Sha1Hex(secret_ + std::to_string(login.name.size()) + " " + login.name +
                        login.password);
}

// Checking an unknown user name takes as long as checking a wrong password.
bool Users::IsRight(const Login& login) const {
  const auto found = users_.find(login.name);
  const std::string& hash = (found == users_.end() ? users_.begin() : found)->second.hash;
  return SameSecret(CryptPassword(login.password, hash), hash) && found != users_.end();
}

void Users::Check(Executor* loop, Login login, Done done) {
  const auto decide = [&done](bool right) {
    std::move(done)(right ? Verdict::kRight : Verdict::kWrong);
  };
  if (!needed()) return decide(login.name == "default");
  std::string fingerprint = Fingerprint(login);
  std::unique_lock lock(mutex_);
  const auto known = right_.find(login.name);
  if (known != right_.end() && SameSecret(known->second, fingerprint)) {
    lock.unlock();
    return decide(true);
  }
  const uint64_t client = login.client;
  CHECK(!pending_.contains(client));
  pending_.emplace(client, Pending{std::move(login), std::move(fingerprint), system_->clock().Now(),
                                   loop, std::move(done)});
  if (!std::exchange(checking_, true)) hasher_->Post([this] { CheckNext(); });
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
  const Instant now = system_->clock().Now();
  for (auto it = pending_.begin(); it != pending_.end();) {
    const bool same = it->second.fingerprint == fingerprint;
    const bool ends = same || now - it->second.since > kWaitMax;
    if (ends) Finish(it->second, same ? verdict : Verdict::kNotChecked);
    it = ends ? pending_.erase(it) : std::next(it);
  }
}

void Users::CheckNext() {
  std::unique_lock lock(mutex_);
  checking_ = !pending_.empty();
  if (!checking_) return;
  const Login login = NextPending().login;
  lock.unlock();
  const Instant began = system_->clock().Now();
  const Duration used_before = ProcessorTimeOf(*system_);
  const bool right = IsRight(login);
  // The elapsed time and the processor time of the whole process both bound the work from above. On
  // a busy machine, the first alone would make the rests, and therefore first logins, much too
  // long.
  const Duration used = ProcessorTimeOf(*system_) - used_before;
  const Duration worked = std::min(used, system_->clock().Now() - began);
  const std::string fingerprint = Fingerprint(login);
  lock.lock();
  if (right) right_[login.name] = fingerprint;
  FinishAll(fingerprint, right ? Verdict::kRight : Verdict::kWrong);
  lock.unlock();
  // A timer without a delay could start the next hash before the loop hands over these verdicts.
  if (right) return hasher_->Post([this] { CheckNext(); });
  hasher_->After(worked * kRestPerWork, [this] { CheckNext(); });
}

}  // namespace paxosstore::net
