// Real paxosstored processes for tests: started, watched through their log, killed.
#ifndef PAXOSSTORE_TESTS_INTEGRATION_NODE_PROCESS_H_
#define PAXOSSTORE_TESTS_INTEGRATION_NODE_PROCESS_H_

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "net/client/resp_client.h"
#include "sim/store/real/process.h"

namespace paxosstore {

using net::RespClient;

// One paxosstored process and its log (standard error and output).
class NodeProcess {
 public:
  explicit NodeProcess(std::vector<std::string> arguments);
  // Kills the process if it still runs.
  ~NodeProcess();

  // Returns false if `text` does not appear within 120 s, or the process exits without it.
  bool WaitForLog(const std::string& text);
  void Signal(int signal) { process_.Signal(signal); }
  // Sends SIGKILL, and waits until the process has exited.
  void Kill() { process_.Kill(); }
  // Returns the exit code, or -1 if a signal has killed the process or it still runs in 120 s.
  int Wait();
  // Returns all that the process has written so far.
  std::string log() const;

 private:
  const int log_;  // the descriptor of a file in memory
  sim::real::Process process_;
};

// A cluster on loopback in a folder of its own, which is removed at the end.
class TestCluster {
 public:
  // `settings`: further lines of the configuration.
  explicit TestCluster(uint32_t nodes, const std::string& settings = "");
  ~TestCluster();

  // Numbers count from 1. Start returns at once; ready when WaitReady says so.
  void Start(uint32_t node, const std::vector<std::string>& arguments = {});
  bool WaitReady(uint32_t node);
  void StartAll();  // and waits; the test fails if a node does not come up
  void Kill(uint32_t node);

  NodeProcess& process(uint32_t node) { return *processes_[node - 1]; }
  // A new connection; the test fails if there is none.
  std::unique_ptr<RespClient> Client(uint32_t node);
  uint16_t resp_port(uint32_t node) const { return ports_[node - 1].resp; }
  uint16_t peer_port(uint32_t node) const { return ports_[node - 1].peer; }
  std::string config_file(uint32_t node) const;
  std::string data_dir(uint32_t node) const;
  uint32_t size() const { return static_cast<uint32_t>(ports_.size()); }

 private:
  struct Ports {
    uint16_t resp;
    uint16_t peer;
  };

  std::string folder_;
  std::vector<Ports> ports_;
  std::vector<std::unique_ptr<NodeProcess>> processes_;
};

// Connects to a port on loopback, with a timeout of ten seconds for each call. Returns null if
// nobody listens.
std::unique_ptr<RespClient> ConnectTo(uint16_t port);
// Repeats the call while the node says that it did nothing because it reaches no majority.
model::Reply CallEventually(RespClient& client, const RespClient::Words& argv);
// Returns true if the server closes the connection within ten seconds, whatever it sends before.
bool WaitClosed(RespClient& client);

// `count` ports in a row that nobody listens on at the moment.
uint16_t FreePorts(uint16_t count);

}  // namespace paxosstore

#endif  // PAXOSSTORE_TESTS_INTEGRATION_NODE_PROCESS_H_
