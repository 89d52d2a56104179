#include "net/transport/name_lookup.h"

#include <boost/asio/io_context.hpp>
#include <mutex>
#include <thread>
#include <utility>

namespace paxosstore::net {

using boost::asio::ip::tcp;

// State shared with the look-up thread, which may outlive everything else.
struct NameLookup::Shared {
  std::mutex mutex;
  Executor* executor;  // null once the NameLookup is destroyed
};

Endpoints SystemLookUp(const std::string& host, uint16_t port, std::string* error) {
  boost::asio::io_context io;
  boost::system::error_code failed;
  Endpoints found;
  for (const auto& entry : tcp::resolver(io).resolve(host, std::to_string(port), failed)) {
    found.push_back(entry.endpoint());
  }
  if (failed) *error = failed.message();
  return found;
}

NameLookup::NameLookup(Executor* executor, LookUpFn look_up)
    : shared_(std::make_shared<Shared>()), look_up_(look_up) {
  shared_->executor = executor;
}

NameLookup::~NameLookup() {
  const std::lock_guard lock(shared_->mutex);
  shared_->executor = nullptr;
}

void NameLookup::Start(const std::string& host, uint16_t port, Found found) {
  running_ = true;
  std::thread([this, shared = shared_, look_up = look_up_, host, port,
               found = std::move(found)]() mutable {
    std::string error;
    Endpoints endpoints = look_up(host, port, &error);
    const std::lock_guard lock(shared->mutex);
    if (shared->executor == nullptr) return;
    shared->executor->Post([this, shared, found = std::move(found),
                            endpoints = std::move(endpoints), error]() mutable {
      if (shared->executor == nullptr) return;  // the NameLookup was destroyed meanwhile
      running_ = false;
      std::move(found)(std::move(endpoints), error);
    });
  }).detach();
}

}  // namespace paxosstore::net
