// Rare<T> is like std::optional<T>, but stores the value on the heap. It is meant for fields that
// are usually absent, which then take only the space of a pointer.
#ifndef PAXOSSTORE_CORE_BASE_RARE_H_
#define PAXOSSTORE_CORE_BASE_RARE_H_

#include <memory>
#include <utility>

namespace paxosstore {

template <typename T>
class Rare {
 public:
  Rare() = default;
  Rare(const Rare& other) : value_(other.has_value() ? std::make_unique<T>(*other) : nullptr) {}
  Rare(Rare&&) = default;
  Rare& operator=(Rare other) {
    value_ = std::move(other.value_);
    return *this;
  }
  bool has_value() const { return value_ != nullptr; }
  template <typename... Args>
  T& emplace(Args&&... args) {
    value_ = std::make_unique<T>(std::forward<Args>(args)...);
    return *value_;
  }
  void reset() { value_.reset(); }
  // These two operators give access to the stored value. REQUIRES: has_value().
  T& operator*() const { return *value_; }
  T* operator->() const { return value_.get(); }

 private:
  std::unique_ptr<T> value_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_BASE_RARE_H_
