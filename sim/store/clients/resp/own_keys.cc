// The operations on keys that only one client writes: commands that a node splits because their
// keys belong to several objects, scans, and the reads at the end of a run.
#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "sim/store/clients/resp/resp_client.h"

namespace paxosstore::sim::resp {
namespace {

ORACLE_PROMISE(kNotDoneIsTrueName, "not done is true",
               "A command that was answered with \"not done\" has no effect, even if it was split "
               "among several objects.");
ORACLE_PROMISE(kWritesAreReadName, "acknowledged writes are read",
               "A read returns the last acknowledged write of its key, or a later one.");

// A scan that needs more calls is given up without a verdict.
constexpr size_t kScanCallsMax = 100;
constexpr uint64_t kNamesOfClient = 8;

// Draws two to five of the client's names. The first three names share a tag.
Words DrawNames(RespClient& client) {
  RandomStream random = client.Details();
  const uint64_t first = random.Below(kNamesOfClient);
  const uint64_t step = 1 + 2 * random.Below(4);
  Words names;
  for (uint64_t i = 2 + random.Below(4); i > 0; --i) {
    const uint64_t index = (first + i * step) % kNamesOfClient;
    const std::string owner = absl::StrCat("resp:", client.number());
    names.push_back(absl::StrCat(kLedgerPrefix, index < 3 ? "{" + owner + "}" : owner, ":", index));
  }
  return names;
}

// Checks the reply to a command that counts those of `names` that exist.
void CheckCount(const SharedState& shared, const Words& names, int64_t count, uint64_t since) {
  int64_t least = 0, most = 0;
  for (const std::string& name : names) {
    least += shared.keys.MayHold(name, "", since) ? 0 : 1;
    most += shared.keys.MayExist(name, since) ? 1 : 0;
  }
  if (least <= count && count <= most) return;
  shared.Report(kWritesAreReadName,
                absl::StrCat("a command counted ", count, " of ", names.size(), " keys such as ",
                             names[0], ", of which ", least, " to ", most, " exist"));
}

// Judges `reply`, the value of the ledger's key `name` in a read that began at the moment `since`.
void CheckValue(SharedState& shared, const std::string& name, const model::Reply& reply,
                uint64_t since) {
  shared.judge.tally(kWritesAreReadName).Judged();
  if (shared.keys.MayHold(name, reply.text, since)) return;
  const bool was_refused = shared.keys.WasRefused(name, reply.text);
  shared.Report(was_refused ? kNotDoneIsTrueName : kWritesAreReadName,
                absl::StrCat("a read of ", name, " returned ", ToString(reply),
                             was_refused ? ", as if a write that was not done had taken effect"
                                         : ", which is not the last acknowledged value",
                             "\n  expected: ", shared.keys.LegalValues(name, since)));
}

void ReadBack(RespClient& client, const Words& names) {
  Queries queries = {{{"MGET"}, absl::StrCat("*", names.size())}, {{"EXISTS"}, ":"}};
  for (Query& query : queries) query.words.insert(query.words.end(), names.begin(), names.end());
  const uint64_t since = client.shared().keys.Mark();
  const Answers answers = client.Ask(client.DrawNode(), std::move(queries));
  for (size_t i = 0; answers[0].ok() && i < names.size(); ++i)
    CheckValue(client.shared(), names[i], answers[0].reply.items[i], since);
  if (answers[1].ok()) CheckCount(client.shared(), names, answers[1].reply.integer, since);
}

// Reads the keys of the ledger, and then the job queue if `reads_jobs`. Stops at the first request
// that gets no answer.
void ReadLedgers(RespClient& client, bool reads_jobs) {
  SharedState& shared = client.shared();
  for (Words names = shared.keys.Names(); !names.empty(); names.pop_back()) {
    const uint64_t since = shared.keys.Mark();
    const Answer answer = AskWithRetries(client, client.DrawNode(), {{"GET", names.back()}, "$|_"});
    if (!answer.ok()) return;
    CheckValue(shared, names.back(), answer.reply, since);
  }
  if (!reads_jobs) {
    client.Sleep({});  // Even an operation that has read nothing ends in an event of its own.
    return;
  }
  const Answer answer =
      AskWithRetries(client, client.DrawNode(), {{"LRANGE", kJobQueue, "0", "-1"}, "*"});
  Words queued;
  for (const model::Reply& job : answer.reply.items) queued.push_back(job.text);
  // The books are closed in a copy, so that the queue can be read more than once.
  if (answer.ok()) client.Report(kJobsAreKeptName, JobLedger(shared.jobs).Close(queued));
}

}  // namespace

void RunSplit(RespClient& client, NodeId node) {
  SharedState& shared = client.shared();
  const Words names = DrawNames(client);
  RandomStream random = client.Details();
  const bool removes = random.Below(4) == 1;
  // Separate commands also fill the ledger where nodes refuse to split a command.
  const bool is_separate = random.Below(shared.cluster().settings().fan_out ? 8 : 2) == 1;
  // The first query makes the same change to the fields of the ledger's hash.
  Queries queries = {{{removes ? "HDEL" : "HSET", kLedgerHash}, ":"}};
  for (const std::string& name : names) {
    const std::string value = removes ? "" : client.Unique() + "@" + name;
    shared.keys.BeginWrite(name, value);
    shared.fields.BeginWrite(name, value);
    if (is_separate || queries.size() == 1) {
      queries.push_back(removes ? Query{{"DEL"}, ":"} : Query{{"MSET"}, "+OK"});
    }
    for (Query* query : {&queries.front(), &queries.back()}) {
      query->words.push_back(name);
      if (!removes) query->words.push_back(value);
    }
  }
  const Answers answers = client.Ask(node, std::move(queries));
  for (size_t i = 0; i < names.size(); ++i) {
    shared.fields.EndWrite(names[i], answers[0].fate);
    shared.keys.EndWrite(names[i], answers[is_separate ? 1 + i : 1].fate);
  }
  if (answers.back().fate == Fate::kNotDone) client.tally(kNotDoneIsTrueName).Judged();
  ReadBack(client, names);
}

// Each call of SCAN or HSCAN goes to a random node.
void RunScan(RespClient& client, NodeId node) {
  RandomStream random = client.Details();
  const std::string pattern = random.Below(2) == 0 ? "*" : absl::StrCat(kLedgerPrefix, "*");
  const uint64_t count = uint64_t{2} << random.Below(5);
  const uint64_t form = random.Below(4);
  Words words = {"SCAN",  "0",     "MATCH",
                 pattern, "COUNT", absl::StrCat(count + client.spec().objects / 16)};
  if (form == 1) words.insert(words.end(), {"TYPE", "string"});
  if (form == 2) words = {"KEYS", pattern};
  if (form == 3)
    words = {"HSCAN", kLedgerHash, "0", "MATCH", pattern, "COUNT", absl::StrCat(count)};
  const bool has_cursor = words[0] != "KEYS", is_of_hash = words[0] == "HSCAN";
  KeyLedger& ledger = is_of_hash ? client.shared().fields : client.shared().keys;
  const uint64_t since = ledger.Mark();
  size_t calls = 0;
  const auto next_page = [&]() -> std::optional<RespClient::Page> {
    if (client.shared().stopped || calls == kScanCallsMax) return std::nullopt;
    if (calls++ > 0) node = client.DrawNode();
    const Answer answer = AskWithRetries(client, node, {words, has_cursor ? "*2" : "*"});
    if (!answer.ok()) return std::nullopt;
    RespClient::Page page;
    const auto& items = (has_cursor ? answer.reply.items[1] : answer.reply).items;
    for (size_t i = 0; i < items.size(); i += is_of_hash ? 2 : 1) {
      if (items[i].text.starts_with(kLedgerPrefix)) page.names.push_back(items[i].text);
    }
    if (has_cursor && answer.reply.items[0].text != "0")
      page.cursor = words[is_of_hash ? 2 : 1] = answer.reply.items[0].text;
    return page;
  };
  client.Scan(words[0], next_page, [&] { return ledger.Expected(since); });
}

void RunFinalReads(RespClient& client) {
  const SharedState& shared = client.shared();
  for (uint32_t object = 0; object < shared.history.objects(); ++object) {
    if (shared.history.of(object).empty()) continue;
    const Operation& read =
        client.Perform({client.number(), client.operation(), client.now(), object,
                        shared.commands.MakeRead(object), client.DrawNode()});
    if (read.fate != Fate::kOk) return;
  }
  ReadLedgers(client, /*reads_jobs=*/!shared.jobs.empty());
}

void RunFlush(RespClient& client) {
  const auto ask_other_database = [&](const Query& query) {
    return client.Own(client.DrawNode()).Exchange({{{"SELECT", "2"}, "+OK"}, query})[1].ok();
  };
  const bool has_other_key = ask_other_database({{"SET", "resp:last", "1"}, "+OK"});
  const bool flushes_all = client.Details().Below(2) == 0;
  KeyLedger& keys = client.shared().keys;
  for (const std::string& name : keys.Names()) keys.BeginWrite(name, "");
  const Answer answer =
      AskWithRetries(client, client.DrawNode(), {{flushes_all ? "FLUSHALL" : "FLUSHDB"}, "+OK"});
  if (has_other_key && answer.ok())
    ask_other_database({{"EXISTS", "resp:last"}, flushes_all ? ":0" : ":1"});
  for (const std::string& name : keys.Names()) keys.EndWrite(name, answer.fate);
  ReadLedgers(client, /*reads_jobs=*/false);
}

}  // namespace paxosstore::sim::resp
