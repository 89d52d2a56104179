// The positions behind the cursors that SCAN has given to clients.
//
// A cursor is a number, and a position has the name of an object, so this node has to remember
// them. It remembers the latest ones. Any other cursor, also one of another node, begins anew: a
// scan may tell a key twice, but must not leave one out.
#ifndef PAXOSSTORE_NET_SERVER_SCAN_CURSORS_H_
#define PAXOSSTORE_NET_SERVER_SCAN_CURSORS_H_

#include <cstdint>
#include <deque>
#include <utility>

#include "net/server/key_walk.h"

namespace paxosstore::net {

class ScanCursors {
 public:
  // `random` makes it unlikely that two nodes give the same cursors.
  explicit ScanCursors(uint64_t random) : first_(random % kRange + 1) {}

  uint64_t Add(KeyPosition position) {
    bytes_ += BytesOf(position);
    positions_.push_back(std::move(position));
    while (positions_.size() > kRemembered || (bytes_ > kBytesMax && positions_.size() > 1)) {
      bytes_ -= BytesOf(positions_.front());
      positions_.pop_front();
      ++first_;
    }
    return first_ + positions_.size() - 1;
  }
  KeyPosition Find(uint64_t cursor) const {
    return cursor < first_ || cursor - first_ >= positions_.size() ? KeyPosition()
                                                                   : positions_[cursor - first_];
  }

 private:
  static constexpr uint64_t kRange = uint64_t{1} << 52;  // some clients keep a cursor as a double
  static constexpr size_t kRemembered = 10'000;
  static constexpr size_t kBytesMax = 64 << 20;  // names may be long

  static size_t BytesOf(const KeyPosition& position) {
    return position.object.size() + (position.key.has_value() ? position.key->size() : 0);
  }

  uint64_t first_;
  size_t bytes_ = 0;
  std::deque<KeyPosition> positions_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_SCAN_CURSORS_H_
