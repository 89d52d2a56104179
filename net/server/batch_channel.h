// Carries items to another event loop in batches, with one posted task for all items that have
// gathered. Items arrive in order, and before any work that their sender posts to that loop later.
#ifndef PAXOSSTORE_NET_SERVER_BATCH_CHANNEL_H_
#define PAXOSSTORE_NET_SERVER_BATCH_CHANNEL_H_

#include <cstddef>
#include <utility>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "core/base/threshold.h"
#include "core/runtime/runtime.h"
#include "net/server/locked.h"

namespace paxosstore::net {

template <typename Item>
class BatchChannel {
 public:
  // `receive` runs on the loop `to` for each item. That loop must not run after the channel is
  // destroyed.
  BatchChannel(Executor* to, absl::AnyInvocable<void(Item&)> receive)
      : to_(to), receive_(std::move(receive)) {}

  // Sends the item that is constructed from `parts`. Only one thread may call this.
  template <typename... Parts>
  void Send(Parts&&... parts) {
    {
      const auto waiting = waiting_.Lock();
      waiting->emplace_back(std::forward<Parts>(parts)...);
      if (waiting->size() > 1) return;
    }
    to_->Post([this] { Deliver(); });
  }

 private:
  // The memory of a larger batch is freed after its delivery.
  static constexpr auto kKeptItemsMax = THRESHOLD(kKeptBatchItems, size_t{1024});

  void Deliver() {
    waiting_.Lock()->swap(batch_);
    for (Item& item : batch_) receive_(item);
    batch_.clear();
    if (batch_.capacity() > kKeptItemsMax) batch_ = std::vector<Item>();
  }

  Executor* const to_;
  absl::AnyInvocable<void(Item&)> receive_;
  Locked<std::vector<Item>> waiting_;
  // The items that are being delivered. Only the receiving loop uses them.
  std::vector<Item> batch_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_BATCH_CHANNEL_H_
