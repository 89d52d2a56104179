// The operations on keys that only one client writes: deep pipelines on a counter, and commands
// that a node splits because their keys belong to several objects.
#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "sim/store/clients/operations.h"
#include "sim/store/clients/reply_checks.h"

namespace paxosstore::sim::resp {
namespace {

constexpr uint64_t kNamesOfClient = 8;

// Draws two to five of the client's names. The first three names share a tag.
Words DrawNames(Caller& caller) {
  RandomStream random = caller.Details();
  const uint64_t first = random.Below(kNamesOfClient);
  const uint64_t step = 1 + 2 * random.Below(4);
  Words names;
  for (uint64_t i = 2 + random.Below(4); i > 0; --i) {
    const uint64_t index = (first + i * step) % kNamesOfClient;
    const std::string owner = absl::StrCat("resp:", caller.number());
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

void ReadBack(Caller& caller, const Words& names) {
  Queries queries = {{{"MGET"}, absl::StrCat("*", names.size())}, {{"EXISTS"}, ":"}};
  for (Query& query : queries) query.words.insert(query.words.end(), names.begin(), names.end());
  const uint64_t since = caller.shared().keys.Mark();
  caller.Ask(caller.DrawNode(), std::move(queries),
             [&caller, names, since](const Answers& answers) {
               for (size_t i = 0; answers[0].ok() && i < names.size(); ++i) {
                 CheckValue(caller.shared(), names[i], answers[0].reply.items[i], since);
               }
               if (answers[1].ok())
                 CheckCount(caller.shared(), names, answers[1].reply.integer, since);
               caller.End();
             });
}

}  // namespace

void CheckValue(SharedState& shared, const std::string& name, const model::Reply& reply,
                uint64_t since) {
  if (shared.keys.MayHold(name, reply.text, since)) return;
  const bool was_refused = shared.keys.WasRefused(name, reply.text);
  shared.Report(was_refused ? kNotDoneIsTrueName : kWritesAreReadName,
                absl::StrCat("a read of ", name, " returned ", ToString(reply),
                             was_refused ? ", as if a write that was not done had taken effect"
                                         : ", which is not the last acknowledged value",
                             "\n  expected: ", shared.keys.LegalValues(name, since)));
}

void RunCount(Caller& caller, NodeId node) {
  RandomStream random = caller.Details();
  const std::string key = absl::StrCat("resp:count:", caller.number());
  const uint64_t length_max = uint64_t{4} << random.Below(5);
  Queries queries;
  for (uint64_t i = 2 + random.Below(length_max); i > 0; --i) {
    queries.push_back(random.Below(3) == 1 ? Query{{"GET", key}, "$|_"}
                                           : Query{{"INCR", key}, ":"});
  }
  caller.Ask(node, queries, [&caller, queries](const Answers& answers) {
    caller.shared().Report(kPipelineOrderName, FindWrongCount(answers));
    int64_t& increments = caller.memory().increments;
    int64_t count = 0;
    for (size_t i = 0; i < answers.size(); ++i) {
      if (queries[i].words[0] == "INCR" && answers[i].fate != Fate::kNotDone) ++increments;
      count = std::max(count, answers[i].reply.integer);
    }
    if (count > increments) {
      caller.shared().Report(kNotDoneIsTrueName,
                             absl::StrCat("INCR returned ", count, ", although only ", increments,
                                          " increments of that key can have taken effect"));
    }
    caller.End();
  });
}

void RunSplit(Caller& caller, NodeId node) {
  SharedState& shared = caller.shared();
  const Words names = DrawNames(caller);
  RandomStream random = caller.Details();
  const bool removes = random.Below(4) == 1;
  // Separate commands also fill the ledger where nodes refuse to split a command.
  const bool is_separate = random.Below(shared.cluster().settings().fan_out ? 8 : 2) == 1;
  // The first query makes the same change to the fields of the ledger's hash.
  Queries queries = {{{removes ? "HDEL" : "HSET", kLedgerHash}, ":"}};
  for (const std::string& name : names) {
    const std::string value = removes ? "" : caller.Unique() + "@" + name;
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
  caller.Ask(node, std::move(queries), [&caller, names, is_separate](const Answers& answers) {
    for (size_t i = 0; i < names.size(); ++i) {
      caller.shared().fields.EndWrite(names[i], answers[0].fate);
      caller.shared().keys.EndWrite(names[i], answers[is_separate ? 1 + i : 1].fate);
    }
    ReadBack(caller, names);
  });
}

}  // namespace paxosstore::sim::resp
