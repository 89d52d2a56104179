#include "sim/lib/run/performance.h"

namespace paxosstore::sim {

std::string LatencyText(Duration latency) {
  const int64_t us = latency.ns / 1000;
  return std::to_string(us / 1000) + "." + std::to_string(1000 + us % 1000).substr(1) + " ms";
}

}  // namespace paxosstore::sim
