#include "net/client/store_client.h"

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>

#include "absl/strings/numbers.h"
#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"
#include "core/base/status_macros.h"
#include "core/base/threshold.h"
#include "net/client/resp_client.h"

namespace paxosstore {

using model::Reply;

namespace {

// Tokens are refetched this often, because the cluster's time may have been corrected meanwhile.
constexpr auto kFetchTokenAfter = THRESHOLD(kTokenAge, Seconds(10));

// Returns the token at the end of the error of an expired attempt, or 0 if there is none.
uint64_t TokenIn(const std::string& error) {
  uint64_t token = 0;
  return absl::SimpleAtoi(error.substr(error.rfind(' ') + 1), &token) ? token : 0;
}

std::vector<StoreClient::Words> Named(const StoreClient::Name& name, bool again,
                                      const std::vector<StoreClient::Words>& commands) {
  StoreClient::Words once = {"CLIENT", "ONCE", std::to_string(name.client),
                             std::to_string(name.sequence)};
  if (name.token != 0) once.push_back(std::to_string(name.token));  // older nodes take no token
  if (again) once.push_back("AGAIN");
  std::vector<StoreClient::Words> requests = {std::move(once)};
  if (commands.size() > 1) requests.push_back({"MULTI"});
  requests.insert(requests.end(), commands.begin(), commands.end());
  if (commands.size() > 1) requests.push_back({"EXEC"});
  return requests;
}

// Returns whether this error ends a request without revealing the outcome of its earlier attempts.
bool IsFinalRefusal(std::string_view error) {
  return error.starts_with("ERR not done") || error.starts_with("NOAUTH") ||
         error.starts_with("UNBLOCKED not done");
}

// Returns the node that an error such as "MOVED 3999 10.0.0.2:7001" names, or nullopt.
std::optional<StoreClientOptions::Node> RedirectionIn(std::string_view error) {
  if (!error.starts_with("MOVED ")) return std::nullopt;
  const std::string address(error.substr(error.rfind(' ') + 1));
  const size_t colon = address.rfind(':');
  uint32_t port = 0;
  if (colon == address.npos || !absl::SimpleAtoi(address.substr(colon + 1), &port) ||
      port > UINT16_MAX)
    return std::nullopt;
  return StoreClientOptions::Node{address.substr(0, colon), static_cast<uint16_t>(port)};
}

// Returns a random client id. It is positive, as CLIENT ONCE requires.
uint64_t DrawClient(System& system) { return (system.NewRandom()->Next(Draw::kClient) >> 2) + 1; }

// Sends the requests. Returns the first error reply or, if there is none, the last reply.
absl::StatusOr<Reply> Exchange(net::RespClient& node,
                               const std::vector<StoreClient::Words>& requests) {
  std::optional<std::vector<Reply>> replies = node.Exchange(requests);
  if (!replies.has_value()) return absl::UnavailableError(node.error());
  const auto refused = std::ranges::find(*replies, Reply::Kind::kError, &Reply::kind);
  return std::move(refused != replies->end() ? *refused : replies->back());
}

// Sends a command that prepares the connection. Returns Unavailable if the node is too busy or is
// stopping, so that another node is tried.
absl::StatusOr<Reply> SetUpConnection(net::RespClient& node, const StoreClient::Words& command) {
  ASSIGN_OR_RETURN(Reply reply, Exchange(node, {command}));
  for (const char* refusal : {"OVERLOADED", "LOADING", "ERR max number of clients"}) {
    if (reply.text.starts_with(refusal)) return absl::UnavailableError(reply.text);
  }
  return reply;
}

// A single command is sent without MULTI, so its reply is not yet an array of replies.
absl::StatusOr<Reply> AsTransaction(absl::StatusOr<Reply> reply, size_t commands) {
  if (commands != 1 || !reply.ok() || reply->kind == Reply::Kind::kError) return reply;
  return Reply::Array({*std::move(reply)});
}

}  // namespace

StoreClient::StoreClient(System& system, StoreClientOptions options)
    : system_(&system), options_(std::move(options)), client_(DrawClient(system)) {
  CHECK(!options_.nodes.empty());
}

StoreClient::~StoreClient() = default;

void StoreClient::Select(uint32_t database) {
  if (std::exchange(database_, database) != database) wire_ = nullptr;
}

absl::StatusOr<Reply> StoreClient::Do(const Words& command) { return Begin({command}); }

absl::StatusOr<Reply> StoreClient::DoAll(const std::vector<Words>& commands) {
  return AsTransaction(Begin(commands), commands.size());
}

absl::StatusOr<Reply> StoreClient::Begin(const std::vector<Words>& commands) {
  const std::optional<Name> noted = std::exchange(noted_, std::nullopt);
  const Name name = noted.value_or(Name{client_, sequence_ + 1});
  ++sequence_;
  return Try(name, commands, noted.has_value() ? Use::kNoted : Use::kNew);
}

StoreClient::Name StoreClient::next() {
  if (noted_.has_value()) return *noted_;
  for (size_t tried = 0; tried < options_.nodes.size() && !Prepare().ok(); ++tried) MoveOn();
  noted_ = Name{client_, sequence_ + 1, tokens_.At(Now())};
  return *noted_;
}

absl::StatusOr<Reply> StoreClient::Finish(Name name, const std::vector<Words>& commands) {
  return AsTransaction(Try(name, commands, Use::kBegun), commands.size());
}

absl::Status StoreClient::Prepare() {
  if (wire_ == nullptr) {
    const StoreClientOptions::Node node = redirected_to_.value_or(options_.nodes[node_]);
    wire_ = std::make_unique<net::RespClient>(*system_, node.host, node.port, options_.timeout);
    if (!wire_->ok()) return absl::UnavailableError(wire_->error());
    if (!options_.password.empty()) {
      ASSIGN_OR_RETURN(const Reply reply,
                       SetUpConnection(*wire_, {"AUTH", options_.user, options_.password}));
      if (reply.kind == Reply::Kind::kError) return absl::UnauthenticatedError(reply.text);
    }
    if (options_.restores)
      RETURN_IF_ERROR(SetUpConnection(*wire_, {"CLUSTER", "RESTORE"}).status());
    if (database_ != 0) {
      ASSIGN_OR_RETURN(const Reply reply,
                       SetUpConnection(*wire_, {"SELECT", std::to_string(database_)}));
      if (reply.kind == Reply::Kind::kError) return absl::NotFoundError(reply.text);
    }
  }
  if (fetched_at_.has_value() && Now() - *fetched_at_ < kFetchTokenAfter) return absl::OkStatus();
  ASSIGN_OR_RETURN(const Reply token, SetUpConnection(*wire_, {"CLIENT", "TOKEN"}));
  fetched_at_ = Now();
  // An older node answers with an error.
  if (token.kind == Reply::Kind::kInteger)
    tokens_.Learn(static_cast<uint64_t>(token.integer), *fetched_at_);
  return absl::OkStatus();
}

void StoreClient::MoveOn(std::optional<StoreClientOptions::Node> named) {
  wire_ = nullptr;
  redirected_to_ = std::move(named);
  if (!redirected_to_.has_value()) node_ = (node_ + 1) % options_.nodes.size();
}

// The token of a new request id may change only while it is certain that no attempt was executed.
absl::StatusOr<Reply> StoreClient::Try(Name name, const std::vector<Words>& commands, Use use) {
  bool again = use == Use::kBegun;  // an earlier attempt may have run, or may still run
  uint64_t offered = 0;             // the token in the reply to the last attempt
  bool follows = false;             // this attempt follows the request's first redirection
  uint32_t redirections = 0;
  std::string why;
  for (uint32_t attempt = 0; attempt < options_.attempts_max; ++attempt) {
    if (attempt > 0 && offered == 0 && !std::exchange(follows, false))
      system_->Sleep(options_.pause);
    if (const absl::Status ready = offered == 0 ? Prepare() : absl::OkStatus(); !ready.ok()) {
      why = std::string(ready.message());
      MoveOn();
      if (!absl::IsUnauthenticated(ready) && !absl::IsNotFound(ready)) continue;
      if (again) break;
      return Reply::Error(why);
    }
    if (use == Use::kNew && !again) name.token = offered != 0 ? offered : tokens_.At(Now());
    offered = 0;
    const absl::StatusOr<Reply> reply = Exchange(*wire_, Named(name, again, commands));
    const bool is_error = reply.ok() && reply->kind == Reply::Kind::kError;
    const std::string_view error = is_error ? std::string_view(reply->text) : "";
    if (error.starts_with("UNKNOWN not done by this attempt")) {
      fetched_at_.reset();
      if (again) return absl::UnknownError(reply->text);
      why = reply->text;
      if (use == Use::kNoted) break;
      offered = TokenIn(why);
      continue;
    }
    if (again && IsFinalRefusal(error)) return absl::UnknownError(reply->text);
    const bool unknown = !reply.ok() || error.starts_with("UNKNOWN");
    const bool is_moved = error.starts_with("MOVED") && !PLANTED_BUG(kRestoreStopsAtRedirection);
    const bool refused = is_moved || error.starts_with("OVERLOADED") ||
                         error.starts_with("LOADING") || error.starts_with("CLUSTERDOWN");
    DECISION_IF(is_error || unknown, kWholeNode, "{} request {} after attempt {}: {}",
                unknown || refused ? "retries" : "ends", name.sequence, attempt + 1,
                reply.ok() ? reply->text : reply.status().ToString());
    if (!unknown && !refused) return reply;
    again |= unknown;
    why = reply.ok() ? reply->text : std::string(reply.status().message());
    // Further redirections mean that the nodes disagree, so they are followed after a pause.
    follows = is_moved && ++redirections == 1;
    MoveOn(RedirectionIn(error));  // another node may succeed
  }
  return again ? absl::UnknownError("no answer: " + why)
               : absl::UnavailableError("not done: " + why);
}

}  // namespace paxosstore
