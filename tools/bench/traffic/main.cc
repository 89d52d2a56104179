// paxosstore-traffic: counts the messages and bytes between simulated nodes while they are idle,
// and while one is replaced. The nodes run paxosstored without oracles, which follow at most 12
// nodes.
#include <paxsim/computer.h>
#include <paxsim/simulation.h>

#include <deque>
#include <functional>
#include <string>
#include <vector>

#include "absl/strings/numbers.h"
#include "absl/strings/str_format.h"
#include "core/base/check.h"
#include "net/admin/node_info.h"
#include "net/client/resp_client.h"
#include "tools/paxosctl/program.h"
#include "tools/paxosstored/program.h"

namespace paxosstore::bench {
namespace {

constexpr uint16_t kPort = 7001;
constexpr Duration kPatience = Seconds(600);
constexpr int64_t kIdleSeconds = 10;

// What all nodes together have sent, and the time in which they did so.
struct Traffic {
  int64_t messages = 0, bytes = 0, ms = 0;
};

std::string HostOf(uint32_t node) { return paxsim::DefaultAddress(NodeId(node)); }

std::string ConfigOf(uint32_t self, uint32_t nodes) {
  std::string text = absl::StrFormat(
      "cluster: 'bench' self: %d data_dir: '/data' shards: 1 resp { protected_mode: false }\n"
      "store { segment_size: '4MiB' }\n",
      self);
  for (uint32_t node = 1; node <= nodes; ++node) {
    absl::StrAppendFormat(&text, "nodes { id: %d host: '%s' peer_port: 8001 resp_port: %d %s }\n",
                          node, HostOf(node), kPort,
                          nodes > 3 ? absl::StrFormat("zone: 'z%d'", node % 3) : "");
  }
  return text;
}

class SimulatedCluster {
 public:
  explicit SimulatedCluster(uint32_t nodes) : nodes_(nodes) {
    for (uint32_t node = 1; node <= nodes; ++node) AddNode();
    computers_.emplace_back(&simulation_, simulation_.AddClientMachine(), "operator");
    for (const NodeId node : simulation_.nodes()) simulation_.Start(node);
    AwaitHealth();
  }

  void Write(uint32_t keys) {
    Operate([keys](System& system) {
      net::RespClient client(system, HostOf(1), kPort, kPatience);
      for (uint32_t key = 0; key < keys;) {
        std::vector<net::RespClient::Words> pipeline;
        for (; key < keys && pipeline.size() < 1000; ++key)
          pipeline.push_back({"SET", absl::StrFormat("data:%011d", key), std::string(100, 'v')});
        const auto replies = client.Exchange(pipeline);
        for (const model::Reply& reply : replies.value()) CHECK_MSG(reply.text == "OK", reply.text);
      }
    });
  }

  Traffic Idle() {
    const Traffic before = SentBy(nodes_);
    simulation_.RunFor(Seconds(kIdleSeconds));
    return Since(before);
  }

  // Starts the last node again with an empty disk, and waits until the cluster is healthy.
  Traffic Replace() {
    const Traffic before = SentBy(nodes_ - 1);
    simulation_.Crash(NodeId(nodes_));
    computers_[nodes_ - 1].RemoveTree("/data");
    simulation_.Start(NodeId(nodes_));
    AwaitHealth();
    return Since(before);
  }

 private:
  void AddNode() {
    const NodeId id = simulation_.AddNode();
    paxsim::Computer& computer = computers_.emplace_back(&simulation_, id, "n" + ToString(id));
    computer.WriteTree("/etc", {{"node.textproto", ConfigOf(id.value(), nodes_)},
                                {"cluster.secret", std::string(64, 'a') + "\n"}});
    computer.set_command(
        {.name = "paxosstored",
         .program =
             [](System& system, const std::vector<std::string>& arguments) {
               return RunPaxosstored(system, arguments, "bench");
             },
         .arguments = {"--config", "/etc/node.textproto"},
         .on_end =
             [](const paxsim::ProcessEnd& end) { CHECK_MSG(!end.code.has_value(), end.errors); }});
  }

  // Runs `work` to its end on the operator's machine.
  void Operate(const std::function<void(System&)>& work) {
    bool has_ended = false;
    computers_.back().set_command({.name = "operator",
                                   .program =
                                       [&](System& system, const std::vector<std::string>&) {
                                         work(system);
                                         return 0;
                                       },
                                   .on_end = [&](const paxsim::ProcessEnd&) { has_ended = true; }});
    simulation_.Start(computers_.back().id());
    CHECK(simulation_.RunUntil([&] { return has_ended; }, kPatience));
  }

  void AwaitHealth() {
    Operate([](System& system) {
      while (admin::RunPaxosctl(system, {"health", HostOf(1) + ":" + std::to_string(kPort)}) != 0)
        system.Sleep(Milliseconds(200));
    });
  }

  // Returns the counters of the nodes from 1 to `last`.
  Traffic SentBy(uint32_t last) {
    Traffic sent{.ms = (simulation_.now() - Instant()).ns / 1'000'000};
    Operate([&](System& system) {
      for (uint32_t node = 1; node <= last; ++node) {
        const admin::NodeInfo info = admin::NodeInfo::Ask(system, HostOf(node), kPort).value();
        sent.messages += static_cast<int64_t>(info.Number("peer_messages_sent"));
        sent.bytes += static_cast<int64_t>(info.Number("peer_bytes_sent"));
      }
    });
    return sent;
  }

  Traffic Since(const Traffic& before) {
    const Traffic now = SentBy(nodes_);
    return {now.messages - before.messages, now.bytes - before.bytes, now.ms - before.ms};
  }

  const uint32_t nodes_;
  paxsim::Simulation simulation_{/*seed=*/1, paxsim::LinkOptions(), paxsim::DiskOptions()};
  std::deque<paxsim::Computer> computers_;  // The operator's machine is the last one.
};

void Report(uint32_t nodes, uint32_t keys_of_node) {
  SimulatedCluster cluster(nodes);
  cluster.Write(keys_of_node * nodes / 3);
  cluster.Idle();  // The work that follows the writes is no part of idling.
  const Traffic idle = cluster.Idle(), replacement = cluster.Replace();
  absl::PrintF("%d nodes: an idle node sends %d messages and %d bytes a second; ", nodes,
               idle.messages * 1000 / idle.ms / nodes, idle.bytes * 1000 / idle.ms / nodes);
  absl::PrintF("during a replacement all nodes send %d messages and %d bytes in %d ms\n",
               replacement.messages, replacement.bytes, replacement.ms);
}

}  // namespace
}  // namespace paxosstore::bench

int main(int argc, char** argv) {
  uint32_t nodes = 0, keys = 0;
  if (argc != 3 || !absl::SimpleAtoi(argv[1], &nodes) || !absl::SimpleAtoi(argv[2], &keys) ||
      nodes == 0 || nodes % 3 != 0) {
    absl::FPrintF(stderr,
                  "usage: paxosstore-traffic NODES KEYS_OF_EACH_NODE\nNODES is a multiple of 3.\n");
    return 2;
  }
  paxosstore::bench::Report(nodes, keys);
}
