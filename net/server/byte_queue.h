// The bytes between a socket and a parser, as one contiguous buffer: filled at the end, consumed at
// the front.
#ifndef PAXOSSTORE_NET_SERVER_BYTE_QUEUE_H_
#define PAXOSSTORE_NET_SERVER_BYTE_QUEUE_H_

#include <cstddef>
#include <memory>
#include <span>
#include <string_view>

#include "core/base/threshold.h"

namespace paxosstore::net {

class ByteQueue {
 public:
  ByteQueue() : buffer_(new char[kBytesMin]), capacity_(kBytesMin) {}

  // Returns the space for the next bytes, which is never empty, and invalidates earlier views. The
  // buffer grows when the last read has filled it completely. So an idle connection's buffer stays
  // small, and a busy connection needs few reads.
  std::span<char> Space();
  // Marks the first `n` bytes of Space() as filled.
  void Fill(size_t n);
  std::string_view bytes() const { return {buffer_.get() + begin_, end_ - begin_}; }
  // Drops the first `n` bytes.
  void Take(size_t n) { begin_ += n; }

 private:
  static constexpr auto kBytesMin = THRESHOLD(kInputBufferBytes, size_t{16} << 10);
  static constexpr auto kBytesMax = THRESHOLD(kGrownInputBytes, size_t{256} << 10);

  std::unique_ptr<char[]> buffer_;
  size_t capacity_;
  size_t begin_ = 0;
  size_t end_ = 0;
  bool was_full_ = false;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_BYTE_QUEUE_H_
