// Limits the reply size of a command that can return the same data any number of times, such as
// MGET k k k ...
#ifndef PAXOSSTORE_CORE_MODEL_REPLY_BUDGET_H_
#define PAXOSSTORE_CORE_MODEL_REPLY_BUDGET_H_

#include <cstdint>

#include "core/base/threshold.h"
#include "core/model/limits.h"
#include "core/model/reply.h"

namespace paxosstore::model {

class ReplyBudget {
 public:
  // Adds an item with `text_bytes` bytes of text to the size of the reply. Returns false if the
  // size limit is exceeded; the caller must then stop and reply with Error().
  bool Take(uint64_t text_bytes) {
    bytes_ += sizeof(Reply) + text_bytes;
    return !exceeded();
  }
  bool Take(const Reply& item) { return Take(BytesOf(item) - sizeof(Reply)); }
  bool exceeded() const { return bytes_ > THRESHOLD(kMadeBytes, kMadeBytesMax); }

  static Reply Error() { return Reply::Error("ERR the reply would be too long"); }

 private:
  uint64_t bytes_ = 0;
};

}  // namespace paxosstore::model

#endif  // PAXOSSTORE_CORE_MODEL_REPLY_BUDGET_H_
