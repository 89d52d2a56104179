#include "net/asio/mailbox.h"

#include <algorithm>
#include <iterator>
#include <memory>
#include <utility>

namespace paxosstore::net {

Mailbox::~Mailbox() {
  std::vector<Work> dropped;
  TakeAll(&dropped);
}

void Mailbox::Put(std::vector<Work> work) {
  auto* const parcel = new Parcel{std::move(work), newest_};
  while (!newest_.compare_exchange_weak(parcel->next, parcel)) {
  }
}

void Mailbox::TakeAll(std::vector<Work>* taken) {
  if (empty()) return;
  Parcel* oldest = nullptr;
  for (Parcel* rest = newest_.exchange(nullptr); rest != nullptr;) {
    Parcel* const parcel = std::exchange(rest, rest->next);
    parcel->next = std::exchange(oldest, parcel);
  }
  while (oldest != nullptr) {
    const std::unique_ptr<Parcel> parcel(std::exchange(oldest, oldest->next));
    std::ranges::move(parcel->work, std::back_inserter(*taken));
  }
}

}  // namespace paxosstore::net
