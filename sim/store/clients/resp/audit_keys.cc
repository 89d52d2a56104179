// This part of the audit fills an empty cluster, so it knows the result of each count and listing.
#include <algorithm>
#include <set>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "core/base/threshold.h"
#include "sim/store/clients/resp/audit.h"
#include "sim/store/clients/resp/database_model.h"

namespace paxosstore::sim::resp {
namespace {

using absl::StrCat;
using AuditedNames = std::multiset<std::string>;

// An Outage pauses all peers after a delay, and resumes them when a request has failed.
class Outage {
 public:
  Outage(Auditor* audit, Duration delay) : audit_(*audit) {
    timer_ = audit_.client.After(delay, [this] { SignalPeers(RespClients::Signal::kPause); });
  }
  ~Outage() { audit_.client.shared().context.loop->Cancel(timer_); }

  Answer AskOnce(const Query& query) {
    const Answer answer = audit_.main.Exchange({query}, audit_.patiently)[0];
    if (!answer.ok() && is_paused_) SignalPeers(RespClients::Signal::kResume);
    return answer;
  }

  model::Reply AskUntilDone(const Query& query) {
    for (int attempt = 0; attempt < 8; ++attempt) {
      if (const Answer answer = AskOnce(query); answer.ok()) return answer.reply;
      audit_.client.Sleep(Milliseconds(500));
    }
    throw Undecided{"a replica has refused a request, or has timed out"};
  }

 private:
  void SignalPeers(RespClients::Signal signal) {
    is_paused_ = signal == RespClients::Signal::kPause;
    for (const NodeId peer : audit_.peers) audit_.client.shared().context.signal(peer, signal);
  }

  Auditor& audit_;
  TimerId timer_;
  bool is_paused_ = false;
};

// Sends KEYS, or all calls of a SCAN or HSCAN, and requires exactly the names `expected`. Returns
// the number of calls.
size_t RequireListing(Auditor& audit, Words words, const AuditedNames& expected,
                      Outage* outage = nullptr) {
  const size_t step = words[0] == "HSCAN" ? 2 : 1;  // This is also the index of the cursor.
  AuditedNames found;
  std::set<std::string> cursors;
  while (cursors.insert(words[step]).second) {
    const Query query = {words, words[0] == "KEYS" ? "*" : "*2"};
    model::Reply page = outage == nullptr ? audit.Ask(query) : outage->AskUntilDone(query);
    if (words[0] != "KEYS") {
      words[step] = page.items[0].text;
      page = model::Reply(page.items[1]);
    }
    for (size_t i = 0; i < page.items.size(); i += step) found.insert(page.items[i].text);
    // Only a large hash has pages that grow far beyond COUNT.
    audit.Require(step == 1 || page.items.size() <= 2 * (std::stoul(words.back()) + 2),
                  "HSCAN to respect its COUNT");
  }
  audit.Require(words[0] == "KEYS" || words[step] == "0", "no cursor twice");
  audit.Require(found == expected,
                StrCat(absl::StrJoin(words, " "), " to list {", absl::StrJoin(expected, " "),
                       "}, not {", absl::StrJoin(found, " "), "}"));
  return cursors.size();
}

// The pages of HSCAN must be as large as their limits allow.
void CheckPagesOfHashScan(Auditor& audit) {
  Words write = {"HSET", "resp:pages"};
  AuditedNames fields;
  while (fields.size() < 48) write.insert(write.end(), {*fields.insert(StrCat(fields.size())), ""});
  audit.Ask({write, ":48"});
  const size_t count = size_t{1} << 2 * audit.random.Below(3);
  const size_t calls =
      RequireListing(audit, {"HSCAN", write[1], "0", "COUNT", StrCat(count)}, fields);
  // Before data format 15, a large hash takes 16 calls. A short field counts as 64 to 128 bytes of
  // a page.
  const bool may_grow = IS_LOWERED(kScanReadNames) && !audit.settings.is_upgraded;
  const size_t most = std::max(count, may_grow ? fields.size() / 16 : 1);
  const size_t least = may_grow && audit.Info("server")["data_format"] < 15 ? most : count;
  const size_t bytes = THRESHOLD(kScanPageBytes, SIZE_MAX);
  audit.Require(calls >= fields.size() / std::min(most, bytes / 64) &&
                    calls <= fields.size() / std::min(least, bytes / 128) + 1,
                StrCat("HSCAN of 48 fields with COUNT ", count, " not to take ", calls, " calls"));
}

struct AuditedDatabase {
  // Writes up to 15 keys. Some share a tag, some expire, and one may be a hash.
  void Fill(Auditor& audit) {
    Queries writes = {{{"SELECT", number}, "+OK"}};
    Words hash = {"HSET", "resp:{0}hash"};
    for (uint64_t i = audit.random.Below(uint64_t{2} << audit.random.Below(4)); i > 0; --i) {
      const std::string key = StrCat("resp:{", audit.random.Below(2) * i, "}", i);
      const bool expires = audit.random.Below(3) == 1;
      writes.push_back({expires ? Words{"SETEX", key, "9999999", "v"} : Words{"SET", key, "v"}});
      expiring += expires;
      strings.insert(key);
      hash.insert(hash.end(), {key, "v"});
    }
    all = strings;
    if (strings.size() > 1) {
      all.insert(hash[1]);
      writes.push_back({hash});
    }
    for (const Query& write : writes) {
      if (IsError(audit.Ask({write.words, "+OK|:|-CLOCKS"}), ""))
        throw Undecided{"the clocks disagree"};
    }
  }

  void Check(Auditor& audit, bool holds_all_keys) const {
    audit.Ask({{"SELECT", number}, "+OK"});
    RequireListing(audit, {"KEYS", "*"}, all);
    const std::string count = StrCat(1 << audit.random.Below(5));
    RequireListing(audit, {"SCAN", "0", "TYPE", "string", "COUNT", count + "0"}, strings);
    if (all != strings)
      RequireListing(audit, {"HSCAN", "resp:{0}hash", "0", "COUNT", count}, strings);
    for (int i = 0; i < 2; ++i) {
      const std::string key = audit.Ask({{"RANDOMKEY"}, all.empty() ? "_" : "$"}).text;
      audit.Require(all.empty() || all.contains(key), "RANDOMKEY not to return " + key);
    }
    audit.AwaitEqual([&] { return audit.Ask({{"DBSIZE"}}).integer; }, std::ssize(all), "DBSIZE");
    if (!holds_all_keys) return;
    audit.AwaitInfo("keyspace", "db" + number + ".keys", std::ssize(all));
    audit.AwaitInfo("keyspace", "db" + number + ".expires", expiring);
    audit.Require(audit.Info("keyspace").contains("db" + number + ".keys") != all.empty(),
                  "INFO to have a line only for a database with keys");
  }

  std::string number;
  AuditedNames strings = {}, all = {};
  int64_t expiring = 0;
};

// A read counts at the node that evaluates it, so this function adds up all `members`.
void CheckLookupCounts(Auditor& audit, const std::vector<NodeId>& members) {
  const auto sum = [&] {
    std::pair<int64_t, int64_t> counts;
    for (const NodeId node : members) {
      InfoNumbers info =
          ParseInfoNumbers(audit.Exchange(audit.client.Own(node), {{{"INFO", "stats"}}})[0].text);
      counts.first += info["keyspace_hits"];
      counts.second += info["keyspace_misses"];
    }
    return counts;
  };
  const auto before = sum();
  int64_t hits = 0, misses = 0;
  for (int i = 0; i < 3; ++i) {
    for (const Query& query : audit.Draw("audit: lookups")) {
      audit.Ask(query);
      hits += std::ranges::count(query.words, "{a}hit") * (query.words[0] != "SET");
      misses += std::ranges::count(query.words, "{a}miss");
    }
  }
  const auto after = sum();
  audit.RequireEqual(after.first - before.first, hits, "the new keyspace_hits");
  audit.RequireEqual(after.second - before.second, misses, "the new keyspace_misses");
}

// A node that does not forward serves exactly the slots for which CLUSTER SLOTS names it.
void CheckRedirections(Auditor& audit) {
  const model::Reply ranges = audit.Ask({{"CLUSTER", "SLOTS"}, "*"});
  const std::string self = audit.Ask({{"CLUSTER", "MYID"}, "$"}).text;
  for (int i = 0; i < 8; ++i) {
    const std::string key = StrCat("resp:", audit.random.Below(1000));
    const int64_t slot = audit.Ask({{"CLUSTER", "KEYSLOT", key}, ":"}).integer;
    const bool is_held = std::ranges::any_of(ranges.items, [&](const model::Reply& range) {
      return range.items.at(0).integer <= slot && slot <= range.items.at(1).integer &&
             HasShape(range, "~* " + self + "*");
    });
    Queries read = {{{"GET", key}}};
    if (i % 2 == 1) read = {{{"MULTI"}}, read[0], {{"EXEC"}}};
    if (i % 4 == 2 && !is_held && audit.settings.fan_out) read = {{{"MGET", key, "resp:other"}}};
    const model::Reply reply = audit.main.Exchange(read, audit.patiently).back().reply;
    audit.Require(IsError(reply, StrCat("MOVED ", slot, " ")) != is_held,
                  StrCat(is_held ? "no " : "", "MOVED for ", key, ", not ", ToString(reply)));
  }
}

}  // namespace

void AuditKeys(Auditor& audit) {
  if (!audit.settings.forward) CheckRedirections(audit);
  std::vector<NodeId> members = audit.peers;
  members.push_back(audit.node);
  audit.Ask({{"FLUSHALL", audit.random.Below(2) == 0 ? "SYNC" : "ASYNC"}, "+OK"});
  std::vector<AuditedDatabase> databases = {{"0"}};
  if (audit.settings.is_upgraded) databases.push_back({StrCat(1 + 7 * audit.random.Below(3))});
  for (AuditedDatabase& database : databases) database.Fill(audit);
  for (const AuditedDatabase& database : databases) database.Check(audit, members.size() <= 3);
  CheckLookupCounts(audit, members);
  if (!IS_LOWERED(kScannedFields) && !IS_LOWERED(kScannedFieldBytes)) CheckPagesOfHashScan(audit);
}

// Takes the majority away in the middle of a command that needs many requests. The command may
// fail, but must neither return a part of its result, nor call a partial effect "not done".
void AuditInterruptedCommand(Auditor& audit) {
  audit.Ask({{"FLUSHALL"}, "+OK"});
  AuditedDatabase database = {audit.settings.is_upgraded && audit.random.Below(3) == 1 ? "1" : "0"};
  database.Fill(audit);
  const Words listings[] = {{"KEYS", "*"}, {"SCAN", "0", "COUNT", "100"}};
  const Words& listing = listings[audit.random.Below(2)];
  const Instant began = audit.client.now();
  RequireListing(audit, listing, database.all);
  Outage outage(&audit, audit.random.Between({}, audit.client.now() - began));
  if (audit.random.Below(2) == 1) {
    Words removal = {"DEL", "resp:none"};
    removal.insert(removal.end(), database.all.begin(), database.all.end());
    const Words removals[] = {removal, {"FLUSHDB"}, {"FLUSHALL"}};
    const Answer answer = outage.AskOnce({removals[audit.random.Below(3)], "+OK|:"});
    if (answer.fate == Fate::kUnknown) return;
    if (answer.ok()) database.all.clear();
  }
  RequireListing(audit, listing, database.all, &outage);
}

}  // namespace paxosstore::sim::resp
