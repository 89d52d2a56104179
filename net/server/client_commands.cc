// The subcommands of CLIENT, which inspect and control connections.
#include <algorithm>
#include <map>
#include <numeric>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/str_format.h"
#include "core/model/errors.h"
#include "net/server/loops.h"
#include "net/server/server_command.h"
#include "net/server/user_limits.h"

namespace paxosstore::net {

using model::Reply;

namespace {

int64_t SecondsSince(Instant then, Instant now) { return (now - then).ns / 1'000'000'000; }

std::string FlagsOfClient(const ServerCore& core, const Session& session) {
  std::string flags;
  if (core.monitors.contains(session.id)) flags += 'O';
  if (session.subscriptions > 0) flags += 'P';
  if (session.transaction.open) flags += 'x';
  if (session.waits.has_value()) flags += 'b';
  return flags.empty() ? "N" : flags;
}

// Formats one line of CLIENT LIST, with those fields of Redis 7.0 that apply to this server.
std::string Line(ServerCore& core, const ServerClient& client) {
  const Session& s = client.session();
  const Instant now = core.clock->Now();
  const auto subscribed = [&](SubscriptionKind kind) {
    return s.subscriptions == 0 ? 0 : core.subscriptions.Lock()->Of(kind, s.id).size();
  };
  return absl::StrFormat(
      "id=%u addr=%s laddr=%s fd=-1 name=%s age=%d idle=%d flags=%s db=%u sub=%u psub=%u ssub=%u "
      "multi=%d omem=%u events=r cmd=%s user=%s redir=-1 resp=%d lib-name=%s lib-ver=%s "
      "in-flight=%u tot-cmds=%u thread=%u",
      s.id, s.address, s.local_address, s.name, SecondsSince(s.since, now),
      SecondsSince(s.last_command, now), FlagsOfClient(core, s), s.database,
      subscribed(SubscriptionKind::kChannel), subscribed(SubscriptionKind::kPattern),
      subscribed(SubscriptionKind::kShardChannel),
      s.transaction.open ? std::ssize(s.transaction.commands) : -1, client.output_bytes(),
      s.last_command_name, s.user, s.protocol, s.library_name, s.library_version,
      client.in_flight(), s.commands, core.thread);
}

// Runs `ask` on all event loops, and replies with the result of `say` on their answers.
template <typename Ask, typename Say>
OptionalReply FromAllLoops(ServerCall& call, Ask ask, Say say) {
  if (call.core.shared->cores.size() == 1) return say({ask(call.core)});
  AskAllLoops(call.core, std::move(ask), [say, answer = call.client.Defer()](auto parts) mutable {
    std::move(answer)(say(std::move(parts)));
  });
  return std::nullopt;
}

Reply SumOfCounts(const std::vector<int64_t>& counts) {
  return Reply::Integer(std::reduce(counts.begin(), counts.end()));
}

bool IsPlain(std::string_view text) { return std::ranges::all_of(text, absl::ascii_isgraph); }

Reply OnOrOff(const std::string& word, bool& setting) {
  const bool on = SameWord(word, "on");
  if (!on && !SameWord(word, "off")) return model::SyntaxError();
  setting = on;
  return Reply::Ok();
}

Reply NoSuchClientType(const std::string& type) {
  return Reply::Error("ERR Unknown client type '" + type + "'");
}

// A subscriber has the type pubsub, and any other client has the type normal. The other client
// types of Redis are accepted and match no client.
enum class TypeMatch : uint8_t { kAll, kNormal, kPubsub, kNone, kUnknown };
TypeMatch MatchType(std::string_view type) {
  if (SameWord(type, "normal")) return TypeMatch::kNormal;
  if (SameWord(type, "pubsub")) return TypeMatch::kPubsub;
  for (const char* other : {"master", "slave", "replica"}) {
    if (SameWord(type, other)) return TypeMatch::kNone;
  }
  return TypeMatch::kUnknown;
}

bool IsOfType(const Session& session, TypeMatch type) {
  return type == TypeMatch::kAll ||
         type == (session.subscriptions > 0 ? TypeMatch::kPubsub : TypeMatch::kNormal);
}

}  // namespace

OptionalReply ClientIdentity(ServerCall& call) {
  return Reply::Integer(static_cast<int64_t>(call.client.session().id));
}

// CLIENT ONCE client sequence [token] [AGAIN]
OptionalReply ClientOnce(ServerCall& call) {
  const auto& argv = call.argv;
  const bool again = argv.size() > 4 && SameWord(argv.back(), "again");
  const size_t numbers = argv.size() - (again ? 3 : 2);
  if (numbers > 3) return model::SyntaxError();
  const auto client = ParseInteger(argv[2]), sequence = ParseInteger(argv[3]);
  const auto token = numbers == 3 ? ParseInteger(argv[4]) : std::optional<int64_t>(0);
  if (!client.has_value() || !sequence.has_value() || !token.has_value())
    return model::NotAnIntegerError();
  if (*client <= 0 || *sequence <= 0) return Reply::Error("ERR both numbers must be positive");
  if (*token < 0) return Reply::Error("ERR the token must be one from CLIENT TOKEN");
  call.client.session().request_id = RequestId{
      ClientIdOf(call.client.session(), static_cast<uint64_t>(*client)),
      static_cast<uint64_t>(*sequence), EntryId(), /*first=*/!again, static_cast<uint64_t>(*token)};
  return Reply::Ok();
}

OptionalReply ClientToken(ServerCall& call) {
  call.core.backend->Token([answer = call.client.Defer()](uint64_t token) mutable {
    std::move(answer)(Reply::Integer(static_cast<int64_t>(token)));
  });
  return std::nullopt;
}

OptionalReply ClientGetName(ServerCall& call) {
  const std::string& name = call.client.session().name;
  return name.empty() ? Reply::Null() : Reply::Bulk(name);
}

OptionalReply ClientSetName(ServerCall& call) {
  if (!IsPlain(call.argv[2])) {
    return Reply::Error("ERR Client names cannot contain spaces, newlines or special characters.");
  }
  call.client.session().name = call.argv[2];
  return Reply::Ok();
}

OptionalReply ClientSetInfo(ServerCall& call) {
  const std::string& what = call.argv[2];
  Session& session = call.client.session();
  const bool is_name = SameWord(what, "lib-name");
  if (!is_name && !SameWord(what, "lib-ver")) {
    return Reply::Error("ERR Unrecognized option '" + what + "'");
  }
  if (!IsPlain(call.argv[3])) {
    return Reply::Error("ERR " + what + " cannot contain spaces, newlines or special characters.");
  }
  (is_name ? session.library_name : session.library_version) = call.argv[3];
  return Reply::Ok();
}

OptionalReply ClientInfo(ServerCall& call) {
  return Reply::Bulk(Line(call.core, call.client) + "\n");
}

OptionalReply ClientList(ServerCall& call) {
  const std::vector<std::string>& argv = call.argv;
  std::vector<uint64_t> ids;
  TypeMatch type = TypeMatch::kAll;
  if (argv.size() == 4 && SameWord(argv[2], "type")) {
    type = MatchType(argv[3]);
    if (type == TypeMatch::kUnknown) return NoSuchClientType(argv[3]);
  } else if (argv.size() > 3 && SameWord(argv[2], "id")) {
    for (size_t i = 3; i < argv.size(); ++i) {
      const auto id = ParseInteger(argv[i]);
      if (!id.has_value()) return Reply::Error("ERR Invalid client ID");
      ids.push_back(static_cast<uint64_t>(*id));
    }
  } else if (argv.size() > 2) {
    return model::SyntaxError();
  }
  using Lines = std::map<uint64_t, std::string>;  // sorted by id, so in the order of connecting
  // Job queues find their workers with this command, so a limited user sees its own connections.
  const Session& asking = call.client.session();
  const User* const only = IsLimited(asking) ? asking.account : nullptr;
  const auto list = [type, only, ids = std::move(ids)](ServerCore& core) {
    Lines lines;
    for (const auto& [id, client] : core.clients) {
      if (only != nullptr && client->session().account != only) continue;
      if (!IsOfType(client->session(), type)) continue;
      if (ids.empty() || std::ranges::count(ids, id) > 0) lines[id] = Line(core, *client);
    }
    return lines;
  };
  return FromAllLoops(call, list, [](std::vector<Lines> parts) {
    Lines all;
    for (Lines& part : parts) all.merge(part);
    std::string text;
    for (const auto& [id, line] : all) text += line + "\n";
    return Reply::Bulk(std::move(text));
  });
}

namespace {

struct KillFilter {
  std::optional<uint64_t> id;
  std::optional<std::string> address;
  std::optional<std::string> local_address;
  TypeMatch type = TypeMatch::kAll;
  std::optional<std::string> user;
  bool skip_me = true;

  bool Matches(const Session& s, uint64_t me) const {
    return !(skip_me && s.id == me) && (!id.has_value() || *id == s.id) &&
           (!address.has_value() || address == s.address) &&
           (!local_address.has_value() || local_address == s.local_address) && IsOfType(s, type) &&
           (!user.has_value() || (s.account != nullptr && user == s.user));
  }
};

std::optional<Reply> ReadKillOption(const std::string& name, const std::string& value,
                                    KillFilter& filter) {
  if (SameWord(name, "id")) {
    const auto id = ParseInteger(value);
    if (!id.has_value() || *id <= 0) {
      return Reply::Error("ERR client-id should be greater than 0");
    }
    filter.id = static_cast<uint64_t>(*id);
  } else if (SameWord(name, "addr")) {
    filter.address = value;
  } else if (SameWord(name, "laddr")) {
    filter.local_address = value;
  } else if (SameWord(name, "user")) {
    filter.user = value;
  } else if (SameWord(name, "type")) {
    filter.type = MatchType(value);
    if (filter.type == TypeMatch::kUnknown) return NoSuchClientType(value);
  } else if (SameWord(name, "skipme") && (SameWord(value, "yes") || SameWord(value, "no"))) {
    filter.skip_me = SameWord(value, "yes");
  } else {
    return model::SyntaxError();
  }
  return std::nullopt;
}

int64_t KillMatching(ServerCore& core, const KillFilter& filter, uint64_t me) {
  std::vector<ServerClient*> victims;
  for (const auto& [id, client] : core.clients) {
    if (filter.Matches(client->session(), me)) victims.push_back(client);
  }
  for (ServerClient* victim : victims) {
    // This connection still gets its reply.
    if (victim->session().id == me) {
      victim->session().closing = true;
    } else {
      victim->Kill();
    }
  }
  return static_cast<int64_t>(victims.size());
}

}  // namespace

OptionalReply ClientKill(ServerCall& call) {
  const std::vector<std::string>& argv = call.argv;
  KillFilter filter;
  const auto kill = [&](Reply (*say)(const std::vector<int64_t>&)) {
    const uint64_t me = call.client.session().id;
    return FromAllLoops(
        call, [filter, me](ServerCore& core) { return KillMatching(core, filter, me); }, say);
  };
  if (argv.size() == 3) {
    filter.address = argv[2];
    filter.skip_me = false;
    return kill([](const std::vector<int64_t>& counts) {
      return std::ranges::max(counts) > 0 ? Reply::Ok() : Reply::Error("ERR No such client");
    });
  }
  if (argv.size() % 2 != 0) return model::SyntaxError();
  for (size_t i = 2; i < argv.size(); i += 2) {
    if (auto fault = ReadKillOption(argv[i], argv[i + 1], filter)) return fault;
  }
  return kill(SumOfCounts);
}

OptionalReply ClientReply(ServerCall& call) {
  Session& session = call.client.session();
  if (SameWord(call.argv[2], "on")) {
    session.replies = Session::Replies::kOn;
    return Reply::Ok();
  }
  if (SameWord(call.argv[2], "off")) {
    session.replies = Session::Replies::kOff;
    return std::nullopt;
  }
  if (SameWord(call.argv[2], "skip")) {
    if (session.replies == Session::Replies::kOn) session.replies = Session::Replies::kSkipNext;
    return std::nullopt;
  }
  return model::SyntaxError();
}

OptionalReply ClientNoEvict(ServerCall& call) {
  return OnOrOff(call.argv[2], call.client.session().no_evict);
}

OptionalReply ClientNoTouch(ServerCall& call) {
  return OnOrOff(call.argv[2], call.client.session().no_touch);
}

OptionalReply ClientUnblock(ServerCall& call) {
  const std::optional<int64_t> id = ParseInteger(call.argv[2]);
  if (!id.has_value()) return model::NotAnIntegerError();
  const bool with_error = call.argv.size() == 4 && SameWord(call.argv[3], "error");
  const bool as_timeout = call.argv.size() == 4 && SameWord(call.argv[3], "timeout");
  if (call.argv.size() > 4 || (call.argv.size() == 4 && !with_error && !as_timeout)) {
    return Reply::Error("ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR");
  }
  const auto unblock = [id = static_cast<uint64_t>(*id), with_error](ServerCore& core) -> int64_t {
    const auto client = core.clients.find(id);
    if (client == core.clients.end()) return 0;
    const std::optional<Session::Waits>& waits = client->second->session().waits;
    if (!waits.has_value()) return 0;
    // The object does not remember a cancellation, so a retry could contradict the answer nil.
    core.backend->StopWaiting(waits->object, waits->number, with_error || waits->is_named_write);
    return 1;
  };
  return FromAllLoops(call, unblock, SumOfCounts);
}

}  // namespace paxosstore::net
