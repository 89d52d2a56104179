#include "tools/bench/load/options.h"

#include <map>

#include "core/runtime/console.h"

namespace paxosstore::bench {
namespace {

const std::map<std::string, Mix> kMixes = {{"get", Mix::kGet},
                                           {"set", Mix::kSet},
                                           {"insert", Mix::kInsert},
                                           {"incr", Mix::kIncr},
                                           {"mix", Mix::kMixed}};
const std::map<std::string, Protocol> kProtocols = {{"resp", Protocol::kResp},
                                                    {"etcd", Protocol::kEtcd}};

// The enum options, as the names that the command line uses for them.
struct Names {
  std::string protocol = "resp";
  std::string command = "set";
};

constexpr const char* kAbout =
    "Loads a server that speaks RESP, or etcd, and reports throughput and exact latency\n"
    "percentiles. Each client sends a batch (--pipeline requests) and waits for all of its "
    "answers\n"
    "before the next one. An error answer is never counted as a completed request.";

template <typename Value>
std::vector<std::string> NamesOf(const std::map<std::string, Value>& all) {
  std::vector<std::string> names;
  for (const auto& [name, value] : all) names.push_back(name);
  return names;
}

void AddServer(const CliCommand& line, LoadOptions* o, Names* names) {
  line.Text("--protocol", &names->protocol, "etcd's is gRPC").OneOf(NamesOf(kProtocols));
  line.Text("--host", &o->host, "an IPv4 address");
  line.Numbers("--ports", &o->ports, "one or more, with commas");
  line.Flag("--spread", &o->spread, "clients over all ports, not all at the first");
}

void AddLoad(const CliCommand& line, LoadOptions* o, Names* names) {
  line.Number("--clients", &o->clients, "connections", 1, 20'000);
  line.Flag("--in-turn", &o->in_turn,
            "one client after the other; with --spread, as one client behind a load balancer");
  line.Number("--pipeline", &o->pipeline, "requests in a batch", 1, 1000);
  line.Text("--command", &names->command,
            "what the clients ask; insert sets new keys, others for each --seed")
      .OneOf(NamesOf(kMixes));
  line.Number("--reads", &o->reads_percent, "percentage of reads in mix", 0, 100);
  line.Number("--keys", &o->keys, "how many keys, drawn uniformly; 1 is one hot key", 1,
              100'000'000);
  line.Number("--value-bytes", &o->value_bytes, "size of a value", 1, 16 << 20);
  line.Real("--rate", &o->rate,
            "requests a second over all clients, evenly spaced; latencies then count from when a "
            "request was due, waiting for a free client included; 0: as fast as the answers come",
            0, 1e9);
  line.Number("--seed", &o->seed, "of the keys' and commands' order");
  line.FlagOff("--no-fill", &o->fill, "do not write all keys before get or mix");
}

void AddRun(const CliCommand& line, LoadOptions* o) {
  line.Real("--seconds", &o->seconds, "how long to measure", 0.01, 86400);
  line.Number("--requests", &o->requests, "measure until so many were answered, not for a time");
  line.Real("--warmup", &o->warmup, "seconds before the measurement", 0, 3600);
  line.Flag("--json", &o->json, "one JSON object on standard output");
}

}  // namespace

const char* NameOf(Mix mix) {
  for (const auto& [name, value] : kMixes) {
    if (value == mix) return name.c_str();
  }
  return "?";
}

std::optional<LoadOptions> ParseOptions(int argc, char** argv, int& exit_code) {
  LoadOptions options;
  Names names;
  CommandLine line(kAbout, "paxosstore-load");
  AddServer(line, &options, &names);
  AddLoad(line, &options, &names);
  AddRun(line, &options);
  if (const std::optional<int> code = line.Parse(argc, argv)) {
    exit_code = *code;
    return std::nullopt;
  }
  options.protocol = kProtocols.at(names.protocol);
  options.mix = kMixes.at(names.command);
  if (options.protocol == Protocol::kEtcd && options.mix == Mix::kIncr) {
    exit_code = line.Refuse("--command", "etcd has no incr");
    return std::nullopt;
  }
  return options;
}

}  // namespace paxosstore::bench
