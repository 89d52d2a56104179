#include "net/asio/name_lookup.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <mutex>
#include <thread>
#include <utility>

namespace paxosstore::net {

// State shared with the look-up thread, which may outlive everything else.
struct NameLookup::Shared {
  std::mutex mutex;
  Executor* executor;  // null once the NameLookup is destroyed
};

absl::StatusOr<std::vector<std::string>> SystemLookUp(const std::string& host) {
  boost::asio::io_context io;
  boost::system::error_code error;
  std::vector<std::string> found;
  for (const auto& entry : boost::asio::ip::tcp::resolver(io).resolve(host, "0", error)) {
    found.push_back(entry.endpoint().address().to_string());
  }
  if (!error && found.empty()) error = boost::asio::error::host_not_found;
  if (error) return absl::UnavailableError(error.message());
  return found;
}

NameLookup::NameLookup(Executor* executor, LookUpFn look_up, std::string host,
                       Streams::LookUpDone done)
    : shared_(std::make_shared<Shared>()), done_(std::move(done)) {
  shared_->executor = executor;
  std::thread([this, shared = shared_, look_up, host = std::move(host)] {
    auto found = look_up(host);
    const std::lock_guard lock(shared->mutex);
    if (shared->executor == nullptr) return;
    shared->executor->Post([this, shared, found = std::move(found)]() mutable {
      if (shared->executor == nullptr) return;  // the NameLookup was destroyed meanwhile
      // The completion may destroy this object, so it must not run as a member.
      std::exchange(done_, nullptr)(std::move(found));
    });
  }).detach();
}

NameLookup::~NameLookup() {
  const std::lock_guard lock(shared_->mutex);
  shared_->executor = nullptr;
}

}  // namespace paxosstore::net
