// Reassembles one direction of a connection from its segments, and holds the unread bytes.
#ifndef PAXOSSTORE_SIM_LIB_STREAMS_RECEIVE_BUFFER_H_
#define PAXOSSTORE_SIM_LIB_STREAMS_RECEIVE_BUFFER_H_

#include <cstdint>
#include <map>
#include <span>
#include <string>

#include "sim/lib/streams/segment.h"

namespace paxsim {

class ReceiveBuffer {
 public:
  // Adds a DATA or FIN segment, unless it is a duplicate. REQUIRES: segments never overlap partly.
  void Add(const Segment& segment) {
    if (segment.sequence > next_) early_.try_emplace(segment.sequence, segment);
    if (segment.sequence == next_) Append(segment);
    while (const auto first = early_.extract(next_)) Append(first.mapped());
  }
  // Moves the first unread bytes to `buffer`, and fills it. REQUIRES: buffer.size() <= readable().
  void Take(std::span<char> buffer) {
    unread_.erase(0, unread_.copy(buffer.data(), buffer.size()));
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
  void Append(const Segment& segment) {
    unread_ += segment.data;
    next_ = segment.end();
    complete_ = segment.kind == Segment::Kind::kFin;
  }

  std::string unread_;
  std::map<uint64_t, Segment> early_;  // the segments after a gap, by sequence number
  uint64_t next_ = 0;
  bool complete_ = false;
};

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_STREAMS_RECEIVE_BUFFER_H_
