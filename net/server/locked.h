// A value that several threads share, and that can be accessed only while its mutex is held.
#ifndef PAXOSSTORE_NET_SERVER_LOCKED_H_
#define PAXOSSTORE_NET_SERVER_LOCKED_H_

#include <mutex>
#include <utility>

namespace paxosstore::net {

template <typename T>
class Locked {
 public:
  // Holds the mutex while it lives: `locked.Lock()->Add(x)` holds it for one statement.
  struct Access {
    std::lock_guard<std::mutex> lock;
    T& value;
    T* operator->() const { return &value; }
  };

  explicit Locked(T value = T()) : value_(std::move(value)) {}
  Access Lock() { return {std::lock_guard(mutex_), value_}; }

 private:
  std::mutex mutex_;
  T value_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_LOCKED_H_
