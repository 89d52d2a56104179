// Reassembles one direction of a connection from its segments, and holds the unread bytes.
#ifndef PAXOSSTORE_SIM_STREAMS_RECEIVE_BUFFER_H_
#define PAXOSSTORE_SIM_STREAMS_RECEIVE_BUFFER_H_

#include <cstdint>
#include <map>
#include <string>

#include "sim/streams/segment.h"

namespace paxosstore::sim {

class ReceiveBuffer {
 public:
  // Adds a DATA or FIN segment, unless it is a duplicate. REQUIRES: segments never overlap partly.
  void Add(const Segment& segment) {
    if (segment.sequence >= next_) early_.try_emplace(segment.sequence, segment);
    while (const auto first = early_.extract(next_)) {
      unread_ += first.mapped().data;
      next_ = first.mapped().end();
      complete_ = first.mapped().kind == Segment::Kind::kFin;
    }
  }
  // Removes and returns the first `bytes` unread bytes. REQUIRES: bytes <= readable().
  std::string Take(size_t bytes) {
    std::string taken = unread_.substr(0, bytes);
    unread_.erase(0, bytes);
    return taken;
  }

  // Returns the first sequence number that has not arrived.
  uint64_t next() const { return next_; }
  // Returns the sequence number at which a buffer of `capacity` bytes would overflow.
  uint64_t WindowEnd(size_t capacity) const { return next_ - unread_.size() + capacity; }
  size_t readable() const { return unread_.size(); }
  // Returns true if the whole stream has arrived, including its FIN.
  bool complete() const { return complete_; }
  // Returns the number of bytes held, including those after a gap.
  size_t bytes() const {
    size_t sum = unread_.size();
    for (const auto& [sequence, segment] : early_) sum += segment.data.size();
    return sum;
  }

 private:
  std::string unread_;
  std::map<uint64_t, Segment> early_;  // the segments after a gap, by sequence number
  uint64_t next_ = 0;
  bool complete_ = false;
};

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_STREAMS_RECEIVE_BUFFER_H_
