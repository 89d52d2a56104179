// This part of the audit sends many requests whose replies depend on no state: those forms of
// server.grammar, and random inline commands.
#include "sim/store/clients/resp/audit.h"

namespace paxosstore::sim::resp {
namespace {

// Returns the byte that the escape sequence after a backslash stands for, and moves `at` to its
// end.
char InlineEscapeAt(const std::string& line, size_t& at) {
  if (FitsPattern(line.substr(at, 3), "x[0-9a-fA-F][0-9a-fA-F]"))
    return static_cast<char>(std::stoi(line.substr((at += 2) - 1, 2), nullptr, 16));
  const std::map<char, char> named = {{'n', 10}, {'r', 13}, {'t', 9}, {'b', 8}, {'a', 7}};
  return named.contains(line[at]) ? named.at(line[at]) : line[at];
}

// Splits `line` as sdssplitargs of Redis does. Returns nullopt if its quotes are unbalanced.
std::optional<Words> SplitLikeRedis(const std::string& line) {
  enum { kBetween, kPlain, kClosed, kDouble = '"', kSingle = '\'' };
  Words words;
  int state = kBetween;
  for (size_t at = 0; at < line.size(); ++at) {
    const char c = line[at];
    if (state == kDouble && c == '\\' && at + 1 < line.size()) {
      words.back() += InlineEscapeAt(line, ++at);
    } else if (state == kSingle && line.substr(at, 2) == "\\'") {
      words.back() += line[++at];
    } else if (state == kDouble || state == kSingle) {
      if (c != state) words.back() += c;
      if (c == state) state = kClosed;
    } else if (c == ' ' || c == '\t' || c == '\r' ||
               (state != kPlain && (c == '\v' || c == '\f'))) {
      state = kBetween;
    } else {
      if (state == kClosed) return std::nullopt;
      if (state == kBetween) words.emplace_back();
      state = c == kDouble || c == kSingle ? int{c} : int{kPlain};
      if (state == kPlain) words.back() += c;
    }
  }
  return state == kDouble || state == kSingle ? std::nullopt : std::optional(words);
}

void CheckInlineCommands(Auditor& audit) {
  Queries lines, invalid = audit.Draw("audit: invalid");
  std::vector<model::Reply> expected;
  while (lines.size() < 24) {
    // The reply to this command repeats all words from "k" on.
    const std::string rest = "k " + audit.Draw("audit: lines")[0].words[0];
    const std::string line = "COMMAND GETKEYS DEL " + rest + (lines.size() % 2 ? "\n" : "\r\n");
    if (const std::optional<Words> words = SplitLikeRedis(rest)) {
      lines.push_back({{}, "*", line});
      expected.push_back(model::Reply::Array(model::Bulks(*words)));
    } else if (invalid.size() < 3) {
      invalid.push_back({{}, "-ERR Protocol error: unbalanced quotes", line});
    }
  }
  const std::vector<model::Reply> replies = audit.Exchange(audit.main, lines);
  for (size_t i = 0; i < lines.size(); ++i) {
    audit.Require(replies[i] == expected[i], ToString(expected[i]) + " for " + Shown(lines[i]) +
                                                 ", not " + ToString(replies[i]));
  }
  // The error may get lost, because closing a socket with unread input resets the connection.
  for (const Query& query : invalid) audit.Connect().Exchange({query}, audit.patiently);
  audit.AwaitInfo("stats", "protocol_errors", std::ssize(invalid));
  audit.AwaitInfo("clients", "connected_clients", 1);
}

}  // namespace

void AuditSyntax(Auditor& audit) {
  CheckInlineCommands(audit);
  Queries queries;
  for (int i = 0; i < 64; ++i) {
    const Queries form = audit.Draw(i % 4 == 0 ? "connection: server" : "connection: mistakes");
    if (form.size() == 1 && !form[0].shape.empty()) queries.push_back(form[0]);
  }
  queries.push_back({{"PING"}, "+PONG"});
  audit.Require(audit.main.Exchange(queries, audit.patiently).back().ok(), "all replies");
}

}  // namespace paxosstore::sim::resp
