#include "tests/integration/node_process.h"

#include <arpa/inet.h>
#include <gtest/gtest.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <chrono>
#include <cstddef>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <functional>
#include <thread>
#include <utility>

#include "net/system/real_system.h"

namespace paxosstore {

namespace {

constexpr std::chrono::seconds kWaitMax{120};
constexpr Duration kReplyWithin = Seconds(10);
// Shards take one port each; tests use two shards at most.
constexpr uint16_t kPeerPorts = 2;

std::vector<std::string> WithBinary(std::vector<std::string> arguments) {
  arguments.insert(arguments.begin(), PAXOSSTORED_BINARY);
  return arguments;
}

// The path is valid in a child too, until the child calls exec.
std::string PathOf(int descriptor) { return "/proc/self/fd/" + std::to_string(descriptor); }

// Returns when `condition` holds or kWaitMax has passed.
void WaitUntil(const std::function<bool()>& condition) {
  const auto deadline = std::chrono::steady_clock::now() + kWaitMax;
  while (!condition() && std::chrono::steady_clock::now() < deadline) {
    std::this_thread::sleep_for(std::chrono::milliseconds(2));
  }
}

bool CanListen(uint16_t port) {
  const int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  const int on = 1;
  setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof(on));
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(port);
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  const bool free =
      bind(fd, reinterpret_cast<sockaddr*>(&address), sizeof(address)) == 0 && listen(fd, 1) == 0;
  close(fd);
  return free;
}

// Until this process ends. False: another test has the block. tests/ports.py tells why and how.
bool Reserve(int block) {
  const std::string name = '\0' + ("paxosstore-test-ports-" + std::to_string(block));
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  name.copy(address.sun_path, name.size());
  const auto length = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + name.size());
  const int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  const bool reserved = bind(fd, reinterpret_cast<sockaddr*>(&address), length) == 0;
  if (!reserved) close(fd);
  return reserved;
}

}  // namespace

std::unique_ptr<RespClient> ConnectTo(uint16_t port) {
  auto client = std::make_unique<RespClient>(net::RealSystem(), "127.0.0.1", port, kReplyWithin);
  return client->ok() ? std::move(client) : nullptr;
}

model::Reply CallEventually(RespClient& client, const RespClient::Words& argv) {
  model::Reply reply;
  for (int tries = 0; tries < 10'000; ++tries) {
    reply = client.Call(argv);
    if (reply.kind != model::Reply::Kind::kError || !reply.text.starts_with("CLUSTERDOWN")) break;
  }
  return reply;
}

bool WaitClosed(RespClient& client) {
  client.stream().ExpireAfter(kReplyWithin);
  for (std::string ignored; client.stream().Receive(&ignored);) ignored.clear();
  return !client.stream().timed_out();
}

uint16_t FreePorts(uint16_t count) {
  constexpr uint16_t kBlock = 10;
  EXPECT_LE(count, kBlock);
  for (uint16_t first = 10'000; first < 17'000; first += kBlock) {
    bool free = Reserve(first / kBlock);
    for (uint16_t i = 0; i < count; ++i) free = free && CanListen(static_cast<uint16_t>(first + i));
    if (free) return first;
  }
  ADD_FAILURE() << "no free ports";
  return 0;
}

NodeProcess::NodeProcess(std::vector<std::string> arguments)
    : log_(memfd_create("log", MFD_CLOEXEC)),
      process_({WithBinary(std::move(arguments)), {}, ".", PathOf(log_)}) {}

NodeProcess::~NodeProcess() { close(log_); }

std::string NodeProcess::log() const {
  std::ifstream file(PathOf(log_));
  return {std::istreambuf_iterator<char>(file), {}};
}

bool NodeProcess::WaitForLog(const std::string& text) {
  const auto is_logged = [&] { return log().find(text) != std::string::npos; };
  WaitUntil([&] { return is_logged() || process_.HowItEnded().has_value(); });
  return is_logged();
}

int NodeProcess::Wait() {
  WaitUntil([&] { return process_.HowItEnded().has_value(); });
  return process_.exit_code().value_or(-1);
}

TestCluster::TestCluster(uint32_t nodes, const std::string& settings) {
  std::string pattern = (std::filesystem::temp_directory_path() / "paxosstore-XXXXXX").string();
  folder_ = mkdtemp(pattern.data());
  std::string members;
  for (uint32_t node = 1; node <= nodes; ++node) {
    const uint16_t first = FreePorts(1 + kPeerPorts);
    ports_.push_back({first, static_cast<uint16_t>(first + 1)});
    members += "nodes { id: " + std::to_string(node) +
               " host: \"127.0.0.1\" peer_port: " + std::to_string(first + 1) +
               " resp_port: " + std::to_string(first) + " }\n";
  }
  for (uint32_t node = 1; node <= nodes; ++node) {
    std::ofstream(config_file(node))
        << "cluster: \"test\"\nself: " << node << "\ndata_dir: \"" << data_dir(node) << "\"\n"
        << "store { segment_size: \"1MiB\" spare_segments: 1 }\n"
        << members << settings;
  }
  processes_.resize(nodes);
}

TestCluster::~TestCluster() {
  if (testing::Test::HasFailure()) {
    for (uint32_t node = 1; node <= size(); ++node) {
      if (processes_[node - 1] == nullptr) continue;
      Kill(node);
      ADD_FAILURE() << "log of node " << node << ":\n" << process(node).log();
    }
  }
  processes_.clear();
  std::error_code ignored;
  std::filesystem::remove_all(folder_, ignored);
}

std::string TestCluster::config_file(uint32_t node) const {
  return folder_ + "/node-" + std::to_string(node) + ".textproto";
}

std::string TestCluster::data_dir(uint32_t node) const {
  return folder_ + "/data-" + std::to_string(node);
}

void TestCluster::Start(uint32_t node, const std::vector<std::string>& arguments) {
  processes_[node - 1].reset();
  std::vector<std::string> all{"--config", config_file(node)};
  all.insert(all.end(), arguments.begin(), arguments.end());
  processes_[node - 1] = std::make_unique<NodeProcess>(all);
}

bool TestCluster::WaitReady(uint32_t node) { return process(node).WaitForLog("ready: "); }

void TestCluster::StartAll() {
  for (uint32_t node = 1; node <= size(); ++node) Start(node);
  for (uint32_t node = 1; node <= size(); ++node) {
    EXPECT_TRUE(WaitReady(node)) << "node " << node << ":\n" << process(node).log();
  }
}

void TestCluster::Kill(uint32_t node) { process(node).Kill(); }

std::unique_ptr<RespClient> TestCluster::Client(uint32_t node) {
  auto client = ConnectTo(resp_port(node));
  EXPECT_NE(client, nullptr) << "node " << node;
  return client;
}

}  // namespace paxosstore
