// PING, ECHO, QUIT, HELLO, AUTH, SELECT and RESET: commands that set up, test and end a connection.
#include <spdlog/logger.h>

#include <algorithm>
#include <utility>

#include "absl/strings/ascii.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/model/errors.h"
#include "net/server/permissions.h"
#include "net/server/server_command.h"
#include "net/server/subscribers.h"
#include "net/server/user_limits.h"

namespace paxosstore::net {

using model::Reply;

// Client libraries use this version to decide which features are available.
constexpr char kRedisVersion[] = "7.0.15";

OptionalReply Ping(ServerCall& call) {
  if (call.argv.size() > 2) return model::WrongArityError("ping");
  const Session& session = call.client.session();
  if (session.subscriptions > 0 && session.protocol == 2) {
    return Reply::Array(model::Bulks({"pong", call.argv.size() == 2 ? call.argv[1] : ""}));
  }
  return call.argv.size() == 2 ? Reply::Bulk(call.argv[1]) : Reply::Simple("PONG");
}

OptionalReply Echo(ServerCall& call) { return Reply::Bulk(call.argv[1]); }

OptionalReply Quit(ServerCall& call) {
  call.client.session().closing = true;
  return Reply::Ok();
}

OptionalReply WhoAmI(ServerCall& call) { return Reply::Bulk(call.client.session().user); }

OptionalReply ReplyOk(ServerCall&) { return Reply::Ok(); }

OptionalReply Select(ServerCall& call) {
  const auto index = ParseInteger(call.argv[1]);
  if (!index.has_value()) return Reply::Error("ERR invalid DB index");
  if (*index < 0 || *index >= kDatabases) return Reply::Error("ERR DB index is out of range");
  call.client.session().database = static_cast<uint32_t>(*index);
  call.client.session().select_failed = false;
  return Reply::Ok();
}

OptionalReply Reset(ServerCall& call) {
  EndSubscriptions(call.core, call.client.session().id);
  StopMonitoring(call.core, call.client.session().id);
  call.client.session().Reset();
  SetUser(call.core, call.client.session(), call.core.shared->users->needed() ? "" : "default");
  return Reply::Simple("RESET");
}

namespace {

// The user name is not logged, because people sometimes type their password there by mistake.
Reply FailLogin(ServerCore& core, Session& session, Users::Verdict verdict) {
  ++core.counters.failed_logins;
  ++session.failed_logins;
  DECISION(kWholeNode, "rejects login {} of connection {}", session.failed_logins, session.id);
  if (const uint64_t count = core.shared->failed_logins_log.Count(core.clock->Now()); count > 0)
    core.log->warn("client {}: failed login ({} since the last such line)", session.address, count);
  return Reply::Error(verdict == Users::Verdict::kWrong
                          ? "WRONGPASS invalid username-password pair or user is disabled."
                          : "OVERLOADED not done: too many logins are waiting");
}

// Checks the password and logs the client in. `done` gets the error, if there is one. `done` has to
// keep the client alive, as an Answer does.
void LogIn(ServerCall& call, const std::string& user, const std::string& password,
           absl::AnyInvocable<void(OptionalReply error) &&> done) {
  ServerCore& core = call.core;
  Session& session = call.client.session();
  const std::string host = session.address.substr(0, session.address.rfind(':'));
  if (PLANTED_BUG(kPasswordLogged)) core.log->info("client {}: AUTH {} {}", host, user, password);
  session.logging_in = true;
  core.shared->users->Check(
      core.executor, {user, password, session.id, host, session.failed_logins},
      [&core, &session, user, done = std::move(done)](Users::Verdict verdict) mutable {
        session.logging_in = false;
        if (verdict != Users::Verdict::kRight)
          return std::move(done)(FailLogin(core, session, verdict));
        SetUser(core, session, user);
        if (IsLimited(session)) StopMonitoring(core, session.id);
        DECISION(kWholeNode, "logs connection {} in as {}", session.id, user);
        core.shared->login_budget.Lock()->OnLoggedIn(session.id);
        std::move(done)(std::nullopt);
      });
}

// The options of HELLO. They are applied only if all of them are valid.
struct HelloOptions {
  struct Login {
    std::string user;
    std::string password;
  };
  std::optional<Login> login;
  std::optional<std::string> name;
  std::optional<Reply> fault;
};

HelloOptions ParseHelloOptions(const std::vector<std::string>& argv) {
  HelloOptions options;
  for (size_t i = 2; i < argv.size() && !options.fault.has_value();) {
    const size_t left = argv.size() - i - 1;
    if (SameWord(argv[i], "auth") && left >= 2) {
      options.login = {argv[i + 1], argv[i + 2]};
      i += 3;
    } else if (SameWord(argv[i], "setname") && left >= 1) {
      options.name = argv[i + 1];
      if (!std::ranges::all_of(*options.name, absl::ascii_isgraph)) {
        options.fault =
            Reply::Error("ERR Client names cannot contain spaces, newlines or special characters.");
      }
      i += 2;
    } else {
      options.fault = Reply::Error("ERR Syntax error in HELLO option '" + argv[i] + "'");
    }
  }
  return options;
}

}  // namespace

namespace {

Reply Greeting(const Session& session) {
  return Reply::Map({Reply::Bulk("server"), Reply::Bulk("redis"), Reply::Bulk("version"),
                     Reply::Bulk(kRedisVersion), Reply::Bulk("proto"),
                     Reply::Integer(session.protocol), Reply::Bulk("id"),
                     Reply::Integer(static_cast<int64_t>(session.id)), Reply::Bulk("mode"),
                     Reply::Bulk("standalone"), Reply::Bulk("role"), Reply::Bulk("master"),
                     Reply::Bulk("modules"), Reply::Array({})});
}

}  // namespace

OptionalReply Auth(ServerCall& call) {
  const auto& argv = call.argv;
  if (argv.size() > 3) return model::SyntaxError();
  if (argv.size() == 2 && !call.core.shared->users->needed()) {
    return Reply::Error(
        "ERR AUTH <password> called without any password configured for the default user. Are you "
        "sure your configuration is correct?");
  }
  const std::string user = argv.size() == 2 ? "default" : argv[1];
  LogIn(call, user, argv.back(), [answer = call.client.Defer()](OptionalReply error) mutable {
    std::move(answer)(std::move(error).value_or(Reply::Ok()));
  });
  return std::nullopt;
}

OptionalReply HelloCommand(ServerCall& call) {
  Session& session = call.client.session();
  int protocol = session.protocol;
  if (call.argv.size() >= 2) {
    const auto asked = ParseInteger(call.argv[1]);
    if (!asked.has_value()) {
      return Reply::Error("ERR Protocol version is not an integer or out of range");
    }
    if (*asked != 2 && *asked != 3) return Reply::Error("NOPROTO unsupported protocol version");
    protocol = static_cast<int>(*asked);
  }
  HelloOptions options = ParseHelloOptions(call.argv);
  if (options.fault.has_value()) return *std::move(options.fault);
  if (session.user.empty() && !options.login.has_value()) {
    return Reply::Error(
        "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO "
        "<proto> AUTH <user> <pass> option can be used to authenticate the client and select the "
        "RESP protocol version at the same time");
  }
  const auto apply = [protocol, name = std::move(options.name)](Session& to) {
    to.protocol = protocol;
    if (name.has_value()) to.name = *name;
  };
  if (!options.login.has_value()) {
    apply(session);
    return Greeting(session);
  }
  // The reply uses the protocol that the client asks for.
  const int before = std::exchange(session.protocol, protocol);
  LogIn(call, options.login->user, options.login->password,
        [&session, before, apply, answer = call.client.Defer()](OptionalReply error) mutable {
          session.protocol = before;
          if (error.has_value()) return std::move(answer)(*std::move(error));
          apply(session);
          std::move(answer)(Greeting(session));
        });
  return std::nullopt;
}

}  // namespace paxosstore::net
