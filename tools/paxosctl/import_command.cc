// paxosctl import: copies the keys of a running Redis or Valkey, or of an RDB file, into a cluster,
// or compares the two.
#include <paxsim/runtime/progress_line.h>

#include <algorithm>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/match.h"
#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "core/base/status_macros.h"
#include "core/cluster/declared_objects.h"
#include "core/model/limits.h"
#include "core/model/object_dump.h"
#include "net/admin/node_info.h"
#include "net/admin/redis_url.h"
#include "net/admin/remote_keys.h"
#include "net/admin/restorer.h"
#include "net/client/tls_client_system.h"
#include "tools/paxosctl/backup_flags.h"
#include "tools/paxosctl/commands.h"
#include "tools/paxosctl/output.h"

namespace paxosstore::admin {
namespace {

constexpr char kImportFooter[] = R"(
  paxosctl import redis://10.0.0.5:6379 10.0.0.1:7001
  paxosctl import redis://10.0.0.5:6379 10.0.0.1:7001 --verify
  paxosctl import dump.rdb 10.0.0.1:7001

Stop all writers of the source first. Each key replaces the key of that name in the same database; other keys stay.
If the command is interrupted, run it again. The source must be Valkey, or Redis 7.0 or later.

An RDB file, also one of an older Redis, is loaded into the memory of a private, temporary server. That needs
redis-server or valkey-server on PATH, in a version that can read the file. The file is never changed.

Other users can see a password in the URL, so prefer PAXOSCTL_SOURCE_AUTH for the source's password.
If the nodes have users, put an administrator's name into PAXOSCTL_USER and the password into REDISCLI_AUTH.

Exit codes: 0 done, 1 done, but the reported data is not copied or differs, 2 failed.)";

// The commands of one key are cut into transactions of about this size.
constexpr size_t kImportedBatchBytesMax = 64 << 10;

struct ImportFlags {
  std::string source, source_ca_file;
  BackupFlags cluster;
  bool verify = false;
};

class ImportJob {
 public:
  // Connections to the source use `source_system`, which has its own TLS settings.
  ImportJob(System& system, System& source_system, RedisUrl url, StoreClientOptions cluster)
      : system_(system),
        source_system_(source_system),
        url_(std::move(url)),
        cluster_(std::move(cluster)) {}

  absl::StatusOr<int> Run(bool verify) {
    ASSIGN_OR_RETURN(const NodeInfo before, SourceInfo());
    const std::set<uint32_t> databases = ReviewSource(before);
    if (!verify) RETURN_IF_ERROR(restorer_.CheckCluster(databases, /*has_long_argument=*/false));
    for (database_ = 0; database_ < kDatabases; ++database_) {
      if (url_.database.value_or(database_) != database_) continue;
      const bool has_keys = databases.contains(database_);
      if (has_keys) RETURN_IF_ERROR(verify ? CompareDatabase() : CopyDatabase());
      // The other keys of a Redis Cluster come from its other primaries.
      if (verify && before.Number("cluster_enabled") == 0) RETURN_IF_ERROR(FindExtraKeys(has_keys));
    }
    ASSIGN_OR_RETURN(const NodeInfo after, SourceInfo());
    // The source counts its writes in this field of INFO, and resets it when it saves a snapshot.
    const std::string changes = "rdb_changes_since_last_save";
    if (after.Number(changes) != before.Number(changes) && after.Number(changes) != 0) {
      Report("the source was written meanwhile; stop its writers, and start over");
    } else if (after.Number("rdb_saves") != before.Number("rdb_saves")) {
      Report("the source saved a snapshot meanwhile, so writes cannot be ruled out; run --verify");
    }
    progress_.Clear();
    Print(system_, "%u keys %s, %u problems\n", keys_, verify ? "compared" : "copied", problems_);
    return problems_ > 0 ? kDamaged : kSound;
  }

 private:
  using Names = std::vector<std::string>;

  // A server that is loading its file answers INFO with incomplete counts, but refuses DBSIZE.
  absl::StatusOr<NodeInfo> SourceInfo() {
    ReadClient source(source_system_, url_.client, 0);
    RETURN_IF_ERROR(source.Ask({"DBSIZE"}).status());
    ASSIGN_OR_RETURN(const model::Reply reply, source.Ask({"INFO"}));
    const NodeInfo info = NodeInfo::Parse(reply.text);
    const std::string version = info.Text("redis_version");
    if (uint32_t major = 0;
        absl::SimpleAtoi(version.substr(0, version.find('.')), &major) && major < 7)
      return absl::FailedPreconditionError(
          "the source server is Redis " + version +
          ", but must be 7.0 or later; install a newer "
          "redis-server here, and import a file from `redis-cli --rdb`");
    return info;
  }

  // Reports what `info` shows to be impossible to copy. Returns the databases to read.
  std::set<uint32_t> ReviewSource(const NodeInfo& info) {
    if (info.Number("number_of_functions") > 0) Report("functions (FUNCTION LOAD) are not copied");
    if (info.Number("cluster_enabled") != 0)
      PrintError(system_, "The source is one node of a cluster. Repeat this for each primary.\n");
    std::set<uint32_t> databases;
    for (const auto& [field, counts] : info.fields()) {
      uint32_t database = 0;
      if (!field.starts_with("db") || !absl::SimpleAtoi(field.substr(2), &database) ||
          url_.database.value_or(database) != database)
        continue;
      if (database >= kDatabases) {
        Report(absl::StrCat("database ", database, " is not copied: the store has 0 to 15"));
        continue;
      }
      databases.insert(database);
      for (const absl::string_view count : absl::StrSplit(counts, ',')) {
        const bool is_of_fields = absl::StartsWith(count, "subexpiry=") ||
                                  absl::StartsWith(count, "keys_with_volatile_items=");
        if (is_of_fields && !absl::EndsWith(count, "=0"))
          Report(absl::StrCat("database ", database,
                              ": the times to live of hash fields are not copied (", count, ")"));
      }
    }
    return databases;
  }

  absl::Status CopyDatabase() {
    ReadClient source(source_system_, url_.client, database_);
    split_keys_.clear();
    const auto copy_page = [&](const Names& names) -> absl::Status {
      ASSIGN_OR_RETURN(const std::vector<RemoteKey> keys, OpenRemoteKeys(source, names));
      for (const RemoteKey& key : keys) {
        if (IsSupported(key) && !split_keys_.contains(key.name))
          RETURN_IF_ERROR(CopyKey(source, key));
      }
      return absl::OkStatus();
    };
    RETURN_IF_ERROR(ScanRemoteKeys(source, copy_page));
    return restorer_.Flush();
  }

  bool IsSupported(const RemoteKey& key) {
    if (!key.exists()) return false;
    if (!key.HasCommonType()) {
      ReportKey(key.name, "is not copied: the store lacks the type " + key.type);
    } else if (key.name.size() > model::kObjectNameBytesMax) {
      ReportKey(key.name, "is not copied: its name is longer than 16 KiB");
    } else {
      return true;
    }
    return false;
  }

  absl::Status CopyKey(ReadClient& source, const RemoteKey& key) {
    const std::string object(DeclaredObjects().ObjectOf(database_, key.name));
    std::vector<ReadClient::Words> batch;
    if (key.type != "string") batch.push_back({"DEL", key.name});
    size_t batch_bytes = 0;
    BackupPart::Kind kind = BackupPart::Kind::kFirst;
    const auto send = [&] {
      batch_bytes = 0;
      return restorer_.Add({std::exchange(kind, BackupPart::Kind::kLater), object,
                            model::EncodeBatch(std::exchange(batch, {}))});
    };
    const absl::Status read =
        ReadRemoteValue(source, key, [&](ReadClient::Words words) -> absl::Status {
          if (batch_bytes >= kImportedBatchBytesMax) {
            split_keys_.insert(key.name);
            RETURN_IF_ERROR(send());
          }
          for (const std::string& word : words) {
            if (word.size() > model::kValueBytesMax) return absl::OutOfRangeError("too long");
            batch_bytes += word.size() + 1;
          }
          batch.push_back(std::move(words));
          return absl::OkStatus();
        });
    if (absl::IsOutOfRange(read)) {
      ReportKey(key.name, "is not copied: it has a value above 10 MiB");
      batch.assign(1, {"DEL", key.name});
      return kind == BackupPart::Kind::kFirst ? absl::OkStatus() : send();
    }
    RETURN_IF_ERROR(read);
    if (key.first_piece.text.starts_with("HYLL"))
      ReportKey(key.name,
                "is copied as a plain string: the store lacks the commands for HyperLogLogs");
    if (key.expires_at_ms >= 0)
      batch.push_back({"PEXPIREAT", key.name, std::to_string(key.expires_at_ms)});
    CountKey();
    return send();
  }

  absl::Status CompareDatabase() {
    ReadClient source(source_system_, url_.client, database_), store(system_, cluster_, database_);
    return ScanRemoteKeys(source, [&](const Names& names) -> absl::Status {
      ASSIGN_OR_RETURN(const std::vector<RemoteKey> keys, OpenRemoteKeys(source, names));
      ASSIGN_OR_RETURN(const std::vector<RemoteKey> copies, OpenRemoteKeys(store, names));
      for (size_t i = 0; i < keys.size(); ++i) {
        if (!IsSupported(keys[i])) continue;
        CountKey();
        ASSIGN_OR_RETURN(const std::string difference,
                         Difference(source, keys[i], store, copies[i]));
        if (!difference.empty() && !MayHaveExpired(keys[i].expires_at_ms))
          ReportKey(names[i], difference);
      }
      return absl::OkStatus();
    });
  }

  // Returns how `copy` differs from `key`, or an empty string.
  static absl::StatusOr<std::string> Difference(ReadClient& source, const RemoteKey& key,
                                                ReadClient& store, const RemoteKey& copy) {
    if (!copy.exists()) return "is only in the source";
    if (copy.type != key.type) return "has different types";
    if (copy.expires_at_ms != key.expires_at_ms) return "has different expiry times";
    ASSIGN_OR_RETURN(const uint64_t digest, DigestRemoteValue(source, key));
    ASSIGN_OR_RETURN(const uint64_t digest_of_copy, DigestRemoteValue(store, copy));
    return digest == digest_of_copy ? "" : "has different values";
  }

  // Reports the keys that only the cluster has. The source is asked only if it `has_keys` in the
  // current database, because it may lack that database altogether.
  absl::Status FindExtraKeys(bool has_keys) {
    ReadClient source(source_system_, url_.client, database_), store(system_, cluster_, database_);
    return ScanRemoteKeys(store, [&](const Names& names) -> absl::Status {
      std::vector<ReadClient::Words> queries;
      for (const std::string& name : names) queries.push_back({"EXISTS", name});
      std::vector<model::Reply> found(names.size());
      if (has_keys) {
        ASSIGN_OR_RETURN(found, source.AskAll(queries));
      }
      for (size_t i = 0; i < names.size(); ++i) {
        if (found[i].integer != 0) continue;
        ASSIGN_OR_RETURN(const model::Reply expiry, store.Ask({"PEXPIRETIME", names[i]}));
        if (!MayHaveExpired(expiry.integer)) ReportKey(names[i], "is only in the cluster");
      }
      return absl::OkStatus();
    });
  }

  // Returns whether a key with this reply to PEXPIRETIME may be gone by now on either side. The
  // clocks of the machines may differ by a second.
  bool MayHaveExpired(int64_t expires_at_ms) const {
    return expires_at_ms != -1 && expires_at_ms <= system_.UnixMicroseconds() / 1000 + 1000;
  }

  void CountKey() {
    ++keys_;
    if (progress_.IsDue())
      progress_.Show(absl::StrCat(keys_, " keys, now in database ", database_));
  }
  void ReportKey(const std::string& name, const std::string& problem) {
    Report(absl::StrFormat("database %u: key %.200s %s", database_, Printable(name), problem));
  }
  void Report(const std::string& problem) {
    ++problems_;
    progress_.Clear();
    PrintError(system_, "paxosctl: %s\n", problem);
  }

  System& system_;
  System& source_system_;
  const RedisUrl url_;
  const StoreClientOptions cluster_;
  Restorer restorer_{system_, cluster_};
  paxsim::ProgressLine progress_{system_.console(), system_.clock()};
  uint32_t database_ = 0;
  // The keys that took several transactions. They are skipped if SCAN repeats them, because the
  // transactions of two copies could interleave.
  std::set<std::string> split_keys_;
  uint64_t keys_ = 0, problems_ = 0;
};

absl::StatusOr<int> ImportUrl(System& system, const ImportFlags& flags, const std::string& text,
                              const StoreClientOptions& cluster) {
  std::optional<RedisUrl> url = ParseRedisUrl(text);
  if (!url.has_value())
    return absl::InvalidArgumentError("the source is not a URL such as redis://host:6379");
  if (url->client.password.empty())
    url->client.password = system.Environment("PAXOSCTL_SOURCE_AUTH").value_or("");
  url->client.timeout = Seconds(flags.cluster.timeout_s);
  net::TlsClientSystem source_system(&system);
  if (url->uses_tls) RETURN_IF_ERROR(source_system.EnableTls(flags.source_ca_file));
  return ImportJob(system, source_system, *std::move(url), cluster).Run(flags.verify);
}

absl::StatusOr<int> Import(System& system, const ImportFlags& flags, RdbFileServer serve_file) {
  if (!flags.source.starts_with("rediss://") && !flags.source_ca_file.empty())
    return absl::InvalidArgumentError("--source-cacert needs a URL that begins with rediss://");
  ASSIGN_OR_RETURN(const StoreClientOptions cluster, ClientOptionsFor(system, flags.cluster));
  const auto import = [&](const std::string& url) {
    return ImportUrl(system, flags, url, cluster);
  };
  if (serve_file != nullptr && !absl::StrContains(flags.source, "://"))
    return serve_file(flags.source, import);
  if (!flags.verify) {
    PrintError(system,
               "All writers of the source must be stopped: writes from now on may be lost.\n"
               "Users, settings and cached scripts are not copied.\n");
  }
  return import(flags.source);
}

}  // namespace

void AddImport(System& system, const CliCommand& paxosctl, RdbFileServer serve_file) {
  const auto flags = std::make_shared<ImportFlags>();
  const CliCommand command = paxosctl.Add(
      "import", "Copies the keys of a running Redis or Valkey, or of an RDB file, into a cluster");
  command
      .Text("SOURCE", &flags->source,
            "An RDB file, or a server as redis[s]://[user:password@]host[:port][/database]")
      .Required();
  command.Text("ADDRESS", &flags->cluster.address, "The client address of any node, as host:port")
      .Required();
  command.Flag("--verify", &flags->verify, "Write nothing, and compare all keys of both sides");
  command
      .Text("--source-cacert", &flags->source_ca_file,
            "The CA certificates to trust for rediss:// instead of the system's")
      .Named("FILE");
  command.Number("--timeout", &flags->cluster.timeout_s,
                 "Seconds to wait for a reply before trying again", 1, 86'400);
  command.Footer(kImportFooter);
  command.Runs([&system, flags, serve_file] {
    return ExitCode(system, Import(system, *flags, serve_file));
  });
}

}  // namespace paxosstore::admin
