#include "net/server/byte_queue.h"

#include <algorithm>
#include <cstring>

#include "core/base/check.h"
#include "core/base/threshold.h"

namespace paxosstore::net {

std::span<char> ByteQueue::Space() {
  const size_t held = end_ - begin_;
  // Do not compact a large backlog: moving it at every read would take quadratic time.
  if (held > kBytesMax && end_ < capacity_) return {buffer_.get() + end_, capacity_ - end_};
  // The buffer exceeds kBytesMax only to hold a large backlog, which the caller bounds.
  size_t wanted = kBytesMax.Cap(CROSSES(kInputBufferBytes, was_full_) ? 2 * capacity_ : capacity_);
  if (held >= wanted / 2) wanted = std::max(wanted, 2 * held);
  if (wanted != capacity_) {
    std::unique_ptr<char[]> other(new char[wanted]);
    std::memcpy(other.get(), buffer_.get() + begin_, held);
    buffer_ = std::move(other);
    capacity_ = wanted;
  } else if (begin_ > 0) {
    std::memmove(buffer_.get(), buffer_.get() + begin_, held);
  }
  begin_ = 0;
  end_ = held;
  was_full_ = false;
  return {buffer_.get() + end_, capacity_ - end_};
}

void ByteQueue::Fill(size_t n) {
  CHECK_LE(n, capacity_ - end_);
  end_ += n;
  was_full_ = end_ == capacity_;
}

}  // namespace paxosstore::net
