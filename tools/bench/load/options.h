// The command line of paxosstore-load.
#ifndef PAXOSSTORE_TOOLS_BENCH_LOAD_OPTIONS_H_
#define PAXOSSTORE_TOOLS_BENCH_LOAD_OPTIONS_H_

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/bench/load/workload.h"

namespace paxosstore::bench {

enum class Protocol : uint8_t { kResp, kEtcd };

struct LoadOptions {
  Protocol protocol = Protocol::kResp;
  std::string host = "127.0.0.1";
  std::vector<uint16_t> ports = {7001};
  bool spread = false;
  // If true, the clients take turns, so that only one batch is in progress at a time.
  bool in_turn = false;
  uint32_t clients = 64;
  uint32_t pipeline = 1;
  double seconds = 5;
  // The measurement ends after this many requests. With 0, it ends after `seconds` instead.
  uint64_t requests = 0;
  double warmup = 1;
  uint64_t keys = 10'000;
  uint32_t value_bytes = 100;
  Mix mix = Mix::kSet;
  uint32_t reads_percent = 50;
  bool fill = true;
  // Requests per second over all clients. With 0, a client sends as soon as it has its answers.
  double rate = 0;
  uint64_t seed = 1;
  bool json = false;
};

// Parses the command line. After --help or bad usage, sets `exit_code` and returns nullopt; the
// program should then exit.
std::optional<LoadOptions> ParseOptions(int argc, char** argv, int& exit_code);

const char* NameOf(Mix mix);

}  // namespace paxosstore::bench

#endif  // PAXOSSTORE_TOOLS_BENCH_LOAD_OPTIONS_H_
