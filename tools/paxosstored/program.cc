#include "tools/paxosstored/program.h"

#include <spdlog/logger.h>
#include <spdlog/sinks/sink.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "absl/strings/str_format.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/runtime/console.h"
#include "core/runtime/system.h"
#include "core/wire/frame.h"
#include "net/node/config.h"
#include "net/node/listen_check.h"
#include "net/node/node.h"
#include "net/node/secret_file.h"
#include "net/node/version.h"
#include "net/server/password_hash.h"
#include "net/tls/node_tls.h"
#include "storage/log/file_format.h"

namespace paxosstore {
namespace {

// Returns the date and time that is `ms` milliseconds after the start of 1970.
std::string TimeStamp(int64_t ms) {
  const std::chrono::milliseconds since_epoch(ms);
  const auto days = std::chrono::floor<std::chrono::days>(since_epoch);
  const std::chrono::year_month_day date{std::chrono::sys_days(days)};
  const std::chrono::hh_mm_ss time(since_epoch - days);
  return absl::StrFormat("%04d-%02d-%02d %02d:%02d:%02d.%03d", int{date.year()},
                         unsigned{date.month()}, unsigned{date.day()}, time.hours().count(),
                         time.minutes().count(), time.seconds().count(), time.subseconds().count());
}

// Returns the ANSI escape sequence for the colour of `level`.
const char* ColourOf(spdlog::level::level_enum level) {
  if (level >= spdlog::level::critical) return "\033[1m\033[41m";
  if (level == spdlog::level::err) return "\033[31m\033[1m";
  if (level == spdlog::level::warn) return "\033[33m\033[1m";
  return level == spdlog::level::info ? "\033[32m" : "\033[36m";
}

// The sink needs no lock, because it has no mutable state and prints each line in one call.
class ConsoleSink : public spdlog::sinks::sink {
 public:
  explicit ConsoleSink(System* system)
      : system_(system), is_terminal_(system->console().IsTerminal(Console::Channel::kError)) {}

  void log(const spdlog::details::log_msg& message) override {
    Console& console = system_->console();
    const WallTime now = system_->clock().WallNow();
    const spdlog::string_view_t level = spdlog::level::to_string_view(message.level);
    console.PrintError(absl::StrFormat(
        "%s %s%-8s%s %s\n", TimeStamp(now.ms + console.UtcOffsetAt(now).ns / 1'000'000),
        is_terminal_ ? ColourOf(message.level) : "", absl::string_view(level.data(), level.size()),
        is_terminal_ ? "\033[m" : "",
        absl::string_view(message.payload.data(), message.payload.size())));
  }
  // The console flushes each line, and the format is fixed.
  void flush() override {}
  void set_pattern(const std::string&) override {}
  void set_formatter(std::unique_ptr<spdlog::formatter>) override {}

 private:
  System* const system_;
  const bool is_terminal_;
};

// Returns a logger that prints the messages of `level` ("debug", "info", "warn" or "error") and
// above to standard error, with the time of the system's clock. A terminal shows the level in
// colour. Any thread may use the logger. `system` must outlive it.
std::shared_ptr<spdlog::logger> NewConsoleLog(System& system, const std::string& level) {
  auto log =
      std::make_shared<spdlog::logger>("paxosstored", std::make_shared<ConsoleSink>(&system));
  log->set_level(spdlog::level::from_str(level));
  return log;
}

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

A node without users serves only clients on loopback. --hash-password prints a user for the configuration.
It is an administrator unless you add role: "write" or "read", or key_prefixes: "app:".

This line encrypts the connections of clients and nodes (docs/TLS.md). SIGHUP reloads its files:

  tls { certificate_file: "node.crt" key_file: "node.key" ca_file: "ca.crt" }

A new cluster starts to serve when all of its nodes have contacted each other. The node logs to standard
error; "ready:" means that it serves clients. SIGTERM and SIGINT stop the node after the requests in
progress. SIGKILL loses nothing that was acknowledged.

The node repairs damaged and lost data from the other nodes by itself. If its data directory was restored
from a backup, start it with --disk-restored.

Errors that clients see: CLUSTERDOWN, LOADING and OVERLOADED mean that the request was not done. UNKNOWN means that it
may be done, now or later.

A node listens at its host, unless resp { listen: "0.0.0.0" } and peers { listen: "0.0.0.0" } say otherwise.
--settings prints the defaults. net/node/config.proto and net/node/settings/shard.proto explain
all settings; the package paxosstore-tools has them in /usr/share/doc/paxosstore.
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

int Serve(System& system, NodeConfig config) {
  const auto log = NewConsoleLog(system, config.log_level);
  ReserveFiles(system.limits().open_files, *log, &config);
  if (config.secret.accepts_unproven) {
    log->warn(
        "anyone who can reach this node's peer ports may act as a node: remove the line "
        "\"unproven\" from the secret file once all nodes have a key");
  }
  if (config.tls.peers == net::TlsMode::kOptional)
    log->warn(
        "peers may connect without TLS: set tls.peers to \"required\" once all nodes use TLS");
  for (;;) {
    Node node(&system, config, log);
    if (absl::Status status = node.Prepare(); !status.ok()) {
      log->critical("cannot start: {}", std::string(status.message()));
      return kExitFailure;
    }
    if (const std::optional<int> code = node.Run()) return *code;
    config.store.memory_lost = !PLANTED_BUG(kStaleDirectoryNotRecovered);
    DECISION(kWholeNode, "starts again on its stale data directory (distrusts its votes: {})",
             config.store.memory_lost);
  }
}

int Complain(System& system, absl::string_view message, int exit_code) {
  system.console().PrintError(std::string(message) + "\n");
  return exit_code;
}

// Prints why a file of the configuration could not be loaded, and returns the exit code. An error
// of the machine is not the operator's mistake, so another start may succeed.
int ComplainAboutFile(System& system, const absl::Status& error) {
  const bool may_pass = absl::IsDataLoss(error) || absl::IsResourceExhausted(error);
  return Complain(system, error.message(), may_pass ? kExitFailure : kExitUsage);
}

int MakeSecret(System& system, const std::string& path) {
  const absl::Status made = WriteNewPrivateFile(system, path, net::NewKey(system) + "\n");
  if (!made.ok()) return Complain(system, made.message(), kExitFailure);
  system.console().Print(absl::StrFormat(
      "%s: created. Each node needs it as %s beside its configuration.\n", path, kSecretFileName));
  return 0;
}

// Reads the password from standard input, because other users can see a command line.
int PrintHash(System& system) {
  Console& console = system.console();
  if (console.IsTerminal(Console::Channel::kInput)) console.PrintError("Password: ");
  const std::string password = console.ReadLine(/*secret=*/true).value_or("");
  if (password.empty()) return Complain(system, "no password on the standard input", kExitUsage);
  const absl::StatusOr<std::string> hash = net::HashPassword(system, password);
  if (!hash.ok()) return Complain(system, hash.status().message(), kExitFailure);
  console.Print("resp { users { name: \"default\" hash: \"" + *hash + "\" } }\n");
  return 0;
}

int Run(System& system, const Arguments& arguments, const std::string& version, ShardTap* tap) {
  if (arguments.hash_password) return PrintHash(system);
  if (!arguments.new_secret.empty()) return MakeSecret(system, arguments.new_secret);
  if (arguments.config.empty())
    return Complain(system, "--config is required; see --help", kExitUsage);
  auto config = LoadConfig(system, arguments.config, arguments.node, arguments.any_size);
  if (!config.ok()) return ComplainAboutFile(system, config.status());
  absl::StatusOr<net::ClusterSecret> secret = LoadSecret(system, *config);
  if (!secret.ok()) return ComplainAboutFile(system, secret.status());
  config->secret = *std::move(secret);
  auto tls = net::NodeTls::Load(&system, config->tls, config->self);
  if (!tls.ok()) return ComplainAboutFile(system, tls.status());
  config->server.tls = *std::move(tls);
  if (const absl::Status listens = CheckListensForOthers(system, *config); !listens.ok())
    return Complain(system, listens.message(), kExitUsage);
  if (arguments.check) {
    system.console().Print(absl::StrFormat(
        "%s: ok: node %u of cluster '%s', %u nodes, %u shard(s)\n", config->file,
        config->self.value(), config->cluster, config->nodes.size(), config->shards));
    return 0;
  }
  config->store.memory_lost = arguments.disk_restored;
  config->version = version;
  config->tap = tap;
  config->reads_upto = arguments.reads_upto;
  return Serve(system, *std::move(config));
}

}  // namespace

int RunPaxosstored(System& system, const std::vector<std::string>& arguments,
                   const std::string& version, ShardTap* tap) {
  Arguments given;
  CommandLine line(kAbout, "paxosstored");
  line.Footer(kTeach);
  line.Version("paxosstored " + version + "\nfiles: " + storage::KnownFormats() +
               "\nprotocol between nodes: " + SpokenVersions());
  line.Prints("--settings", DefaultSettings(system),
              "Print the settings that have defaults, and exit");
  line.Text("--config", &given.config, "The configuration file of the node").Named("FILE");
  line.Number("--node", &given.node, "The id of this node in the configuration; overrides `self`");
  line.Flag("--check-config", &given.check, "Check the configuration, print any errors, and exit");
  line.Flag("--hash-password", &given.hash_password,
            "Read a password from standard input, and print a user entry for the configuration");
  line.Text("--new-secret", &given.new_secret, "Create a file with a new cluster secret, and exit")
      .Named("FILE");
  line.Flag("--disk-restored", &given.disk_restored,
            "Required at the first start after the data directory was restored from a backup or "
            "snapshot.\n"
            "The node may have lost votes since then, and asks the other nodes before it votes");
  line.Flag("--any-size", &given.any_size,
            "For tests: accept sizes and times that are too small for production");
  line.Number("--play-data-format", &given.reads_upto,
              "For tests: act as another version, whose newest data format is N",
              storage::kOldestDataFormat)
      .Named("N");
  if (const std::optional<int> code = line.Parse(system.console(), arguments)) return *code;
  return Run(system, given, version, tap);
}

}  // namespace paxosstore
