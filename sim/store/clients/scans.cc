// KEYS, SCAN and HSCAN over the names of the ledgers. Each call of a scan goes to a random node.
#include <algorithm>
#include <memory>
#include <set>

#include "absl/strings/str_cat.h"
#include "sim/store/clients/operations.h"
#include "sim/store/clients/retries.h"

namespace paxosstore::sim::resp {
namespace {

// A scan that needs more calls is given up without a verdict.
constexpr size_t kScanCallsMax = 100;

struct Scan : std::enable_shared_from_this<Scan> {
  Scan(Caller& of, Words words)
      : caller(of),
        command(std::move(words)),
        is_of_hash(command[0] == "HSCAN"),
        ledger(is_of_hash ? of.shared().fields : of.shared().keys),
        since(ledger.Mark()) {}

  void Send(NodeId node) {
    CallWithRetries(caller, node, {command, command[0] == "KEYS" ? "*" : "*2"},
                    [self = shared_from_this()](const Answer& answer) { self->Take(answer); });
  }

  void Take(const Answer& answer) {
    if (!answer.ok()) return caller.End();
    const bool has_cursor = command[0] != "KEYS";
    const std::vector<model::Reply>& page =
        (has_cursor ? answer.reply.items[1] : answer.reply).items;
    for (size_t i = 0; i < page.size(); i += is_of_hash ? 2 : 1) {
      if (page[i].text.starts_with(kLedgerPrefix)) found.push_back(page[i].text);
    }
    const std::string cursor = has_cursor ? answer.reply.items[0].text : "0";
    if (cursor == "0") return End(ledger.FindWrongScan(found, since));
    if (!cursors.insert(cursor).second) return End("returned the cursor " + cursor + " twice");
    if (caller.shared().stopped || cursors.size() == kScanCallsMax) return caller.End();
    command[is_of_hash ? 2 : 1] = cursor;
    Send(caller.DrawNode());
  }

  void End(const std::optional<std::string>& wrong) {
    if (wrong.has_value()) caller.shared().Report(kScansAreCompleteName, command[0] + " " + *wrong);
    caller.End();
  }

  Caller& caller;
  Words command;
  const bool is_of_hash;
  KeyLedger& ledger;
  const uint64_t since;
  std::vector<std::string> found;
  std::set<std::string> cursors;
};

}  // namespace

void RunScan(Caller& caller, NodeId node) {
  RandomStream random = caller.Details();
  const std::string pattern = random.Below(2) == 0 ? "*" : absl::StrCat(kLedgerPrefix, "*");
  const uint64_t count = uint64_t{2} << random.Below(5);
  const uint64_t form = random.Below(4);
  Words words = {"SCAN",  "0",     "MATCH",
                 pattern, "COUNT", absl::StrCat(count + caller.shared().spec().objects / 16)};
  if (form == 1) words.insert(words.end(), {"TYPE", "string"});
  if (form == 2) words = {"KEYS", pattern};
  if (form == 3)
    words = {"HSCAN", kLedgerHash, "0", "MATCH", pattern, "COUNT", absl::StrCat(count)};
  std::make_shared<Scan>(caller, std::move(words))->Send(node);
}

}  // namespace paxosstore::sim::resp
