// A lock-free queue of the work that other threads post to a loop. Batches ("parcels") are pushed
// onto a stack, and the loop takes the whole stack at once.
#ifndef PAXOSSTORE_NET_ASIO_MAILBOX_H_
#define PAXOSSTORE_NET_ASIO_MAILBOX_H_

#include <atomic>
#include <vector>

#include "core/runtime/executor.h"

namespace paxosstore::net {

class Mailbox {
 public:
  Mailbox() = default;
  // Destroys any queued work without running it.
  ~Mailbox();
  Mailbox(const Mailbox&) = delete;
  Mailbox& operator=(const Mailbox&) = delete;

  // Adds a batch of work to the queue. Any thread may call Put and empty.
  void Put(std::vector<Work> work);
  bool empty() const { return newest_ == nullptr; }
  // Moves all queued work to the end of `taken`, in the order in which it was added.
  void TakeAll(std::vector<Work>* taken);

 private:
  struct Parcel {
    std::vector<Work> work;
    Parcel* next;
  };
  std::atomic<Parcel*> newest_ = nullptr;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_ASIO_MAILBOX_H_
