// This part of the audit sends random requests, and compares its own counts of them with INFO and
// SLOWLOG (docs/MONITORING.md).
#include <algorithm>

#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "net/resp/request_writer.h"
#include "sim/store/clients/resp/audit.h"

namespace paxosstore::sim::resp {
namespace {

using absl::StrCat;

class StatisticsAudit {
 public:
  explicit StatisticsAudit(Auditor* audit) : audit_(*audit) {}

  void Run() {
    Connection* const connections[] = {&audit_.main, &audit_.Connect(), &audit_.Connect()};
    for (Connection* connection : connections) audit_.Exchange(*connection, {{{"ECHO"}, "-ERR"}});
    audit_.Exchange(audit_.main, {{{"CONFIG", "SET", "slowlog-log-slower-than", StrCat(slow_us_),
                                    "slowlog-max-len", StrCat(slow_entries_max_)}},
                                  {{"SLOWLOG", "RESET"}},
                                  {{"CONFIG", "RESETSTAT"}}});
    for (uint64_t i = 4 + audit_.random.Below(24); i > 0; --i)
      Send(*connections[audit_.random.Below(3)], audit_.Draw("audit: statistics"));
    CheckSlowLog();
    CheckInfo();
  }

 private:
  // Each pipeline first names its connection after its own index in `sent_`.
  struct Sent {
    Queries queries;
    int64_t us_max = 0;  // an upper bound on the time of each request, by the node's clock
    int64_t unix_s = 0;
  };

  // Returns true if `query` is a write that must wait for a disk.
  static bool TakesTime(const Query& query) { return query.shape == "+OK" || query.shape == "*2"; }

  std::vector<model::Reply> Send(Connection& connection, Queries queries) {
    queries.insert(queries.begin(), {{"client", "setname", StrCat(sent_.size())}});
    const Instant began = audit_.client.now();
    std::vector<model::Reply> replies = audit_.Exchange(connection, queries);
    Words queued;
    for (size_t i = 0; i < queries.size(); ++i) {
      std::string &name = queries[i].words[0], bytes;
      absl::AsciiStrToLower(&name);
      net::AppendRequest(queries[i].words, bytes);
      counts_["total_net_input_bytes"] += std::ssize(bytes);
      ++counts_["total_commands_processed"];
      if (IsError(replies[i], "")) CountError(replies[i].text);
      HasShape(replies[i], "+QUEUED") ? queued.push_back(name) : CountCall(name, replies[i]);
      for (size_t j = 0; name == "exec" && j < replies[i].items.size(); ++j)
        CountCall(queued.at(j), replies[i].items[j]);
    }
    sent_.push_back({std::move(queries), 2 * (audit_.client.now() - began).ns / 1000,
                     audit_.client.cluster().WallAt(began).ms / 1000});
    return replies;
  }

  void CountCall(const std::string& name, const model::Reply& reply) {
    if (IsError(reply, "ERR unknown command")) return;
    const bool is_rejected = HasShape(reply, "-ERR wrong number|-NOPERM|-NOAUTH|-ERR Can't exec");
    counts_["cmdstat_" + name + ".calls"] += !is_rejected;
    counts_["cmdstat_" + name + ".rejected_calls"] += is_rejected;
    counts_["cmdstat_" + name + ".failed_calls"] += !is_rejected && IsError(reply, "");
  }

  void CountError(const std::string& text) {
    std::string code = text.substr(0, text.find(' '));
    if (code.empty() || code.size() > 32 || FitsPattern(code, "*[!A-Z0-9_]*")) code = "OTHER";
    ++counts_["errorstat_" + code + ".count"];
    ++counts_["total_error_replies"];
    counts_["failed_logins"] += code == "WRONGPASS";
  }

  void CheckSlowLog() {
    const size_t some = audit_.random.Below(4);
    const auto replies = Send(audit_.main, {{{"SLOWLOG", "GET", "-1"}, "*"},
                                            {{"SLOWLOG", "LEN"}, ":"},
                                            {{"SLOWLOG", "GET"}, "*"},
                                            {{"SLOWLOG", "GET", StrCat(some)}, "*"}});
    const std::vector<model::Reply>& log = replies[1].items;
    const auto require = [&, shown = ToString(replies[1])](bool holds, const std::string& what) {
      audit_.Require(holds, what + " in the slow log " + shown);
    };
    const auto newest = [&](size_t n) { return std::span(log).first(std::min(n, log.size())); };
    require(log.size() <= (slow_us_ < 0 ? 0 : slow_entries_max_), "fewer entries");
    require(replies[2].integer == std::ssize(log) &&
                std::ranges::equal(replies[3].items, newest(10)) &&
                std::ranges::equal(replies[4].items, newest(some)),
            "LEN and GET to agree with the entries");
    const size_t pipelines = sent_.size();
    const std::string clients = Send(audit_.main, {{{"CLIENT", "LIST"}, "$"}})[1].text;
    // An entry has an id, a time, a duration, words, an address, and the name of the connection.
    size_t next = 0;
    for (size_t i = pipelines; i-- > 0 && next < slow_entries_max_;) {
      const size_t first = next;
      for (; next < log.size() && log[next].items.at(5).text == StrCat(i); ++next) {
        const std::vector<model::Reply>& entry = log[next].items;
        require(next == 0 || entry[0].integer + 1 == log[next - 1].items[0].integer, "falling ids");
        require(slow_us_ <= entry[2].integer && entry[2].integer <= sent_[i].us_max, "true times");
        require(!audit_.client.cluster().ClockErrorMax().has_value() ||
                    std::abs(entry[1].integer - sent_[i].unix_s) <= 1 + sent_[i].us_max / 1'000'000,
                "true dates");
        require(FitsPattern(clients, "* addr=" + entry[4].text + " *"), "the clients' addresses");
        const auto is_shown = [&](const Query& query) {
          const std::vector<model::Reply>& shown = entry[3].items;
          return shown.at(0).text == query.words[0] &&
                 (shown.size() == 2 || query.words[0] != "set") &&
                 std::ranges::count(query.words, shown.back().text) > 0;
        };
        require(std::ranges::any_of(sent_[i].queries, is_shown), "the commands and their keys");
      }
      require(next > first || slow_us_ != 0 || std::ranges::none_of(sent_[i].queries, TakesTime),
              StrCat("an entry of the client ", i));
    }
    require(next == log.size(), "only the audit's commands, the newest first,");
  }

  void CheckLinesOfInfo(const std::string& text) {
    const Words lines = absl::StrSplit(text, "\r\n");
    int64_t engines = 0;
    for (size_t i = 0; i < lines.size(); ++i) {
      const std::string& line = lines[i];
      const bool is_heading = i == 0 || lines[i - 1].empty();
      audit_.Require(line.empty() || FitsPattern(line, is_heading ? "# [A-Z]*" : "[a-z]*:*"),
                     "no malformed line in INFO: " + line);
      audit_.Require(
          !FitsPattern(line, "*[:=]4294967295") && !FitsPattern(line, "*[:=]1844674407??????????*"),
          "no counter that has wrapped around: " + line);
      engines += FitsPattern(line, "engine_*,write_amplification=*");
      // The audit calls no command often enough to round 10 microseconds down to a mean of zero.
      audit_.Require(!FitsPattern(line, "*usec_per_call=[!0-9]*") &&
                         !FitsPattern(line, "*usec=[1-9][0-9]*,usec_per_call=0.00,*"),
                     "a true mean in " + line);
    }
    audit_.RequireEqual(engines, 3, "the number of engines in INFO");
  }

  void CheckInfo() {
    const std::string text = Send(audit_.main, {{{"INFO", "all"}, "$"}})[1].text;
    CheckLinesOfInfo(text);
    InfoNumbers info = ParseInfoNumbers(text);
    for (const auto& [name, count] : counts_) audit_.RequireEqual(info[name], count, name);
    for (const auto& [name, count] : info) {
      if (FitsPattern(name, "errorstat_*") || FitsPattern(name, "cmdstat_*calls"))
        audit_.Require(counts_.contains(name), "no " + name);
    }
    for (const std::string engine : {"engine_bitcask", "engine_lsm", "engine_main_delta"}) {
      const int64_t applied = info[engine + ".applied_bytes"],
                    written = info[engine + ".written_bytes"];
      if (applied == 0 || written < applied) continue;
      const std::string rest = text.substr(text.find(engine + ":"));
      audit_.Require(FitsPattern(rest.substr(0, rest.find('\r')), "*amplification=[1-9]*"),
                     "a write_amplification of at least 1 for " + engine);
    }
    int64_t us_max = 0;
    for (const Sent& sent : sent_) {
      us_max += sent.us_max;
      for (const Query& query : sent.queries) {
        const std::string name = "cmdstat_" + query.words[0] + ".usec";
        audit_.Require(!TakesTime(query) || info[name] > 0, "a positive " + name);
      }
    }
    audit_.Require(info["cmdstat_set.usec"] <= us_max, "a smaller cmdstat_set.usec");
    audit_.Require(info["total_net_output_bytes"] > 0, "a positive total_net_output_bytes");
  }

  Auditor& audit_;
  const int64_t slow_us_ = std::array{0, 0, 0, -1, 1000, 100'000}[audit_.random.Below(6)];
  const size_t slow_entries_max_ = std::array{128u, 128u, 0u, 1u, 3u}[audit_.random.Below(5)];
  std::vector<Sent> sent_;
  InfoNumbers counts_ = {{"connected_clients", 3},          {"blocked_clients", 0},
                         {"total_connections_received", 0}, {"protocol_errors", 0},
                         {"refused_commands", 0},           {"maxclients", 100}};
};

}  // namespace

void AuditStatistics(Auditor& audit) { StatisticsAudit(&audit).Run(); }

}  // namespace paxosstore::sim::resp
