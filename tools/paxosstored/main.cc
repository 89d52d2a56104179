// paxosstored: one production node.
#include <spdlog/sinks/stdout_color_sinks.h>
#include <spdlog/spdlog.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <iostream>
#include <optional>
#include <string>

#include "core/wire/frame.h"
#include "net/node/config.h"
#include "net/node/node.h"
#include "net/node/secret_file.h"
#include "net/node/version.h"
#include "net/server/password_hash.h"
#include "storage/log/file_format.h"
#include "tools/command_line/command_line.h"

namespace paxosstore {
namespace {

constexpr int kExitFailure = 1;
constexpr int kExitUsage = CommandLine::kBadUsage;

constexpr char kAbout[] =
    "paxosstored runs one node of a PaxosStore cluster in the foreground. Every node serves\n"
    "all keys to any Redis client. A write is acknowledged when a majority of the nodes has it\n"
    "on disk. There is no leader: the cluster works while any majority is up and connected.\n";

constexpr char kTeach[] = R"(
This file configures a cluster of three nodes on one machine:

  cluster: "demo"
  data_dir: "/var/tmp/demo-1"       # each node needs its own; --node does not change it
  self: 1                           # or give --node
  nodes { id: 1 host: "127.0.0.1" peer_port: 8001 resp_port: 7001 }
  nodes { id: 2 host: "127.0.0.1" peer_port: 8002 resp_port: 7002 }
  nodes { id: 3 host: "127.0.0.1" peer_port: 8003 resp_port: 7003 }

  paxosstored --config node1.textproto --check-config
  paxosstored --config node1.textproto
  redis-cli -p 7001 set greeting hello
  redis-cli -p 7003 get greeting
  redis-cli -p 7001 info consensus

Nodes on different machines need a common secret, in a file cluster.secret beside the configuration:

  paxosstored --new-secret cluster.secret       # once; then copy it to all nodes

A new cluster starts to serve when all of its nodes have contacted each other. The node logs to standard
error; "ready:" means that it serves clients. SIGTERM and SIGINT stop the node after the requests in
progress. SIGKILL loses nothing that was acknowledged.

The node repairs damaged and lost data from the other nodes by itself. If its data directory was restored
from a backup, start it with --disk-restored.

Errors that clients see: CLUSTERDOWN and OVERLOADED mean that the request was not done. UNKNOWN means that it
may be done, now or later.

--settings prints the defaults. net/node/config.proto and net/node/settings/shard.proto explain
the settings.
Exit codes: 0 stopped by a signal, 1 failed (the last log line says why), 2 bad usage or configuration.
)";

struct Arguments {
  std::string config;
  std::string new_secret;
  std::optional<uint32_t> node;
  bool check = false;
  bool hash_password = false;
  bool disk_restored = false;
  bool any_size = false;
  uint32_t reads_upto = storage::kDataFormat;
};

// Raises the soft limit on open files to the hard limit, and returns that limit.
uint64_t RaiseFileLimit() {
  rlimit limit{};
  if (getrlimit(RLIMIT_NOFILE, &limit) != 0) return UINT64_MAX;
  limit.rlim_cur = limit.rlim_max;
  setrlimit(RLIMIT_NOFILE, &limit);
  return limit.rlim_max;
}

// Reserves file descriptors for storage and for peers, and limits clients to the rest. A store that
// cannot open a file terminates.
void ReserveFiles(uint64_t files, spdlog::logger& log, NodeConfig* config) {
  constexpr uint64_t kBesideTables = 64;
  const uint64_t wanted = kBesideTables +
                          config->shards * (config->engines.lsm.open_tables + kBesideTables) +
                          config->shards * 2 * config->nodes.size();
  const uint64_t left = files - std::min(wanted, files / 2);
  config->server.clients_limit =
      static_cast<uint32_t>(std::min<uint64_t>(left, config->server.clients_limit));
  if (config->server.clients_max <= left) return;
  log.warn("at most {} clients, not {}: only {} files may be open (ulimit -n)", left,
           config->server.clients_max, files);
  config->server.clients_max = static_cast<uint32_t>(left);
}

std::shared_ptr<spdlog::logger> MakeLog(const std::string& level) {
  auto log = spdlog::stderr_color_mt("paxosstored");
  log->set_pattern("%Y-%m-%d %H:%M:%S.%e %^%-8l%$ %v");
  log->set_level(spdlog::level::from_str(level));
  log->flush_on(spdlog::level::trace);
  return log;
}

int Serve(NodeConfig config) {
  std::signal(SIGPIPE, SIG_IGN);
  auto log = MakeLog(config.log_level);
  ReserveFiles(RaiseFileLimit(), *log, &config);
  if (config.secret.accepts_unproven) {
    log->warn(
        "anyone who can reach this node's peer ports may act as a node: remove the line "
        "\"unproven\" from the secret file once all nodes have a key");
  }
  for (;;) {
    Node node(config, log);
    if (absl::Status status = node.Prepare(); !status.ok()) {
      log->critical("cannot start: {}", std::string(status.message()));
      return kExitFailure;
    }
    if (const std::optional<int> code = node.Run()) return *code;
    config.store.memory_lost = true;
  }
}

int Complain(const absl::Status& status, int exit_code) {
  std::fprintf(stderr, "%s\n", std::string(status.message()).c_str());
  return exit_code;
}

int MakeSecret(const std::string& path) {
  if (const absl::Status made = WriteNewPrivateFile(path, net::NewKey() + "\n"); !made.ok())
    return Complain(made, kExitFailure);
  std::printf("%s: created. Each node needs it as %s beside its configuration.\n", path.c_str(),
              kSecretFileName);
  return 0;
}

// Reads the password from standard input, because other users can see a command line.
int PrintHash() {
  std::string password;
  if (isatty(STDIN_FILENO) != 0) {
    password = getpass("Password: ");
  } else {
    std::getline(std::cin, password);
  }
  if (password.empty()) {
    std::fprintf(stderr, "no password on the standard input\n");
    return kExitUsage;
  }
  const absl::StatusOr<std::string> hash = net::HashPassword(password);
  if (!hash.ok()) return Complain(hash.status(), kExitFailure);
  std::printf("resp { users { name: \"default\" hash: \"%s\" } }\n", hash->c_str());
  return 0;
}

int Run(const Arguments& arguments) {
  if (arguments.hash_password) return PrintHash();
  if (!arguments.new_secret.empty()) return MakeSecret(arguments.new_secret);
  if (arguments.config.empty()) {
    std::fprintf(stderr, "--config is required; see --help\n");
    return kExitUsage;
  }
  auto config = LoadConfig(arguments.config, arguments.node, arguments.any_size);
  if (!config.ok()) return Complain(config.status(), kExitUsage);
  absl::StatusOr<net::ClusterSecret> secret = LoadSecret(*config);
  if (!secret.ok()) return Complain(secret.status(), kExitUsage);
  config->secret = *std::move(secret);
  if (arguments.check) {
    std::printf("%s: ok: node %u of cluster '%s', %zu nodes, %u shard(s)\n", config->file.c_str(),
                config->self.value(), config->cluster.c_str(), config->nodes.size(),
                config->shards);
    return 0;
  }
  config->store.memory_lost = arguments.disk_restored;
  config->reads_upto = arguments.reads_upto;
  return Serve(*std::move(config));
}

int Main(int argc, char** argv) {
  Arguments arguments;
  CommandLine line(kAbout, "paxosstored");
  line.Footer(kTeach);
  line.Version("paxosstored " + FullVersion() + "\nfiles: " + storage::KnownFormats() +
               "\nprotocol between nodes: " + SpokenVersions());
  line.Prints("--settings", DefaultSettings(), "Print all settings with their defaults, and exit");
  line.Text("--config", &arguments.config, "The configuration file of the node").Named("FILE");
  line.Number("--node", &arguments.node,
              "The id of this node in the configuration; overrides `self`");
  line.Flag("--check-config", &arguments.check,
            "Check the configuration, print any errors, and exit");
  line.Flag("--hash-password", &arguments.hash_password,
            "Read a password from standard input, and print a user entry for the configuration");
  line.Text("--new-secret", &arguments.new_secret,
            "Create a file with a new cluster secret, and exit")
      .Named("FILE");
  line.Flag("--disk-restored", &arguments.disk_restored,
            "Required at the first start after the data directory was restored from a backup or "
            "snapshot.\n"
            "The node may have lost votes since then, and asks the other nodes before it votes");
  line.Flag("--any-size", &arguments.any_size,
            "For tests: accept sizes and times that are too small for production");
  line.Number("--play-data-format", &arguments.reads_upto,
              "For tests: act as another version, whose newest data format is N",
              storage::kOldestDataFormat)
      .Named("N");
  if (const std::optional<int> code = line.Parse(argc, argv)) return *code;
  return Run(arguments);
}

}  // namespace
}  // namespace paxosstore

// jemalloc reads this variable. By default it returns blocks of 8 MiB or more to the system
// immediately, and does not split large free extents for small allocations. Each large value would
// then have to get its memory from the system again, page by page.
extern "C" {
extern const char* malloc_conf;
const char* malloc_conf = "oversize_threshold:0,lg_extent_max_active_fit:20";
}

int main(int argc, char** argv) { return paxosstore::Main(argc, argv); }
