// Random numbers in production: a fast generator (xoshiro256**), seeded once by the system. Not for
// secrets.
#ifndef PAXOSSTORE_NET_ASIO_SYSTEM_RANDOM_H_
#define PAXOSSTORE_NET_ASIO_SYSTEM_RANDOM_H_

#include <array>
#include <cstdint>

#include "core/runtime/runtime.h"

namespace paxosstore::net {

// The non-cryptographic random number generator for production. It is not thread-safe, so each
// shard has its own.
class SystemRandom : public Random {
 public:
  // Seeds the generator from the system's entropy source, and aborts if there is none.
  SystemRandom();
  uint64_t Next(Draw purpose) override;

 private:
  std::array<uint64_t, 4> state_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_ASIO_SYSTEM_RANDOM_H_
