#include "sim/store/clients/resp/connection_model.h"

#include <algorithm>

#include "absl/strings/ascii.h"
#include "absl/strings/match.h"
#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_split.h"
#include "core/base/slots.h"
#include "core/base/threshold.h"
#include "core/model/script/script.h"
#include "sim/store/clients/oracle_names.h"
#include "sim/store/model/reference/reference.h"
#include "sim/store/model/reference/scripts.h"

namespace paxosstore::sim::resp {
namespace {

using absl::StrCat;
using absl::StrContains;

// These are lists of commands for Request::Is.
constexpr char kWithSubcommands[] =
    "acl client cluster command config debug function pubsub script slowlog";
constexpr char kSubscribing[] =
    "subscribe psubscribe ssubscribe unsubscribe punsubscribe sunsubscribe";
constexpr char kNeverQueued[] = "multi exec discard watch reset quit";
constexpr char kQueuedWithoutKeys[] =
    "ping echo select time command publish spublish config wait unwatch slowlog readonly readwrite";
constexpr char kOnAllKeys[] = "keys scan randomkey dbsize flushdb flushall";
constexpr char kScripting[] = "eval eval_ro evalsha evalsha_ro";
constexpr char kSplittable[] = "del unlink exists touch mget mset";
constexpr char kPublishing[] = "publish spublish";
// Only administrators may use the commands of these two lists. The first ones affect other clients.
constexpr char kAdminChanges[] =
    "flushall flushdb monitor debug|log function|flush config|set config|resetstat slowlog|reset "
    "client|kill client|unblock script|flush script|kill cluster|change cluster|prepare "
    "cluster|recover cluster|stepback cluster|movekeys";
constexpr char kAdminReads[] =
    "config|get slowlog|get slowlog|len client|no-evict cluster|backup cluster|dump "
    "cluster|restore";

constexpr char kCannotBeNamed[] = "-ERR not done: CLIENT ONCE cannot";
constexpr char kSelectHasFailed[] = "-ERR not done: the last SELECT";

ConversationState::Name ObjectIn(int database, const std::string& key) {
  if (database != 0) return {database, ""};
  const size_t begin = key.find('{') + 1;  // 0 without a tag
  return {0, key.substr(begin, key.find('}') - begin)};
}

bool AreOfTenant(const Words& names) {
  return std::ranges::all_of(names,
                             [](const auto& name) { return name.starts_with(kTenantPrefix); });
}

// Returns true if other clients neither flush the scripts of `node` nor fill its cache.
bool KeepsScripts(const ConversationState::Node& node) {
  return node.is_exclusive && !IS_LOWERED(kCachedScriptBytes);
}

// Returns the fields of CLIENT LIST that show the state of a connection that is not blocked.
std::map<std::string, std::string> ListedFieldsOf(const ConnectionModel::Session& session) {
  const ConnectionModel::Transaction& transaction = session.transaction;
  const std::string flags =
      StrCat(session.is_monitor ? "O" : "", session.subscriptions.empty() ? "" : "P",
             transaction.is_open ? "x" : "");
  std::map<std::string, std::string> fields = {{"name", session.name},
                                               {"user", session.user},
                                               {"db", StrCat(session.database)},
                                               {"resp", StrCat(session.protocol)},
                                               {"flags", flags.empty() ? "N" : flags}};
  if (!transaction.has_failed && session.once != "")
    fields["multi"] = transaction.is_open ? StrCat(transaction.queued.size()) : "-1";
  for (const std::string kind : {"", "p", "s"}) {
    fields[kind + "sub"] = StrCat(std::ranges::count_if(
        session.subscriptions, [&](const auto& one) { return one.first == kind; }));
  }
  return fields;
}

int64_t NumberIn(const std::string& text) {
  int64_t number = 0;
  return absl::SimpleAtoi(text, &number) ? number : -1;
}

std::string MessageText(const model::Reply& message, bool is_push) {
  return (is_push ? "the push " : "the array ") + ToString(message);
}

}  // namespace

bool ConnectionModel::Request::Is(std::string_view names) const {
  const std::string& name = words[0];
  for (size_t at = 0; (at = names.find(name, at)) != names.npos; ++at) {
    if (at > 0 && names[at - 1] != ' ') continue;
    const std::string_view rest = names.substr(0, names.find(' ', at)).substr(at + name.size());
    if (rest.empty() || (rest[0] == '|' && rest.substr(1) == subcommand)) return true;
  }
  return false;
}

std::optional<std::string> ConnectionModel::Request::After(std::string_view option,
                                                           size_t offset) const {
  for (size_t i = words.size(); i-- > offset;) {
    if (words[i - offset] == option) return words[i];
  }
  return std::nullopt;
}

ConnectionModel::ConnectionModel(ConversationState* state, Wire* wire, NodeId node,
                                 bool is_logged_in)
    : state_(state), wire_(wire), node_(node) {
  if (is_logged_in || settings().password.empty()) session_.user = "default";
  state->connections.push_back(this);
}

std::string ConnectionModel::Field(const std::string& name, const std::string& unknown) const {
  return fields_.contains(name) ? fields_.at(name) : unknown;
}

std::string ConnectionModel::script() const {
  return StrCat(std::string(reference::kCallScript), " --", state_->keys[0], node_.value());
}

// --- Replies ---

void ConnectionModel::Fail(const std::string& expected) const {
  const std::string what =
      StrCat("the reply is ", ToString(seen_).substr(0, 400), "; expected ", expected);
  if (session_.user.empty() && StrContains(expected, "NOAUTH"))
    throw WrongReply{kLoginFirstName, what};
  throw WrongReply{StrContains(what, "NOPERM") ? kUserLimitsName : kRepliesMatchName, what};
}

void ConnectionModel::Require(bool holds, const std::string& expected) const {
  if (!holds && !is_silent_) Fail(expected);
}

void ConnectionModel::Expect(const Reply& reply) const {
  if (!is_silent_ && WithKindsOf(reply, seen_, session_.protocol) != reply) Fail(ToString(reply));
}

void ConnectionModel::Read() {
  do {
    frame_ = is_silent_ ? Frame() : wire_->Receive();
  } while (TakeMessage(frame_));
  seen_ = std::move(frame_.reply);
  if (IsError(seen_, "ERR max number of clients") && settings().clients_max > 0)
    throw Undecided{"the node has too many clients"};
}

// Returns true if the reply is a failure that the store may report for any request to `objects`.
bool ConnectionModel::WasRefused(const std::set<Name>& objects) const {
  if (FateOf(seen_) == Fate::kOk) return is_silent_;
  if (IsError(seen_, "MOVED")) {
    return !settings().forward && std::ranges::any_of(objects, [&](const Name& object) {
      return object.first == 0 &&
             IsError(seen_, StrCat("MOVED ", SlotOfObject(object.second), " "));
    });
  }
  if (IsError(seen_, "CLUSTERDOWN")) return !wire_->IsQuiet();
  // A new node has the oldest data format until it has reached all others (storage/FORMAT.md).
  if (seen_.text.ends_with("until all nodes are upgraded"))
    return !settings().is_upgraded || !wire_->IsQuiet();
  return HasShape(seen_, "-OVERLOADED|-UNKNOWN|-ERR not done") &&
         !HasShape(seen_, kSelectHasFailed) && !StrContains(seen_.text, "CLIENT ONCE");
}

// --- Whether a request runs ---

ConnectionModel::Request ConnectionModel::Parse(const Query& query) const {
  Request request{query};
  Words& words = request.words;
  absl::AsciiStrToLower(&words[0]);
  if (words.size() > 1 && request.Is(kWithSubcommands))
    request.subcommand = absl::AsciiStrToLower(words[1]);
  request.is_data = !request.Is(kWithSubcommands) && !request.Is(kSubscribing) &&
                    !request.Is(kNeverQueued) && !request.Is(kQueuedWithoutKeys) &&
                    !request.Is(kOnAllKeys) && !request.Is("auth hello info monitor");
  for (const std::string& word : words) {
    for (const std::string& key : state_->keys) {
      if (word.starts_with(key)) request.keys.push_back(key);
    }
  }
  return request;
}

bool ConnectionModel::IsQueued(const Request& request) const {
  return session_.transaction.is_open && !request.Is(kNeverQueued);
}

// A script is always permitted, and fails at the call that is not.
bool ConnectionModel::IsPermitted(const Request& request) const {
  const Words& words = request.words;
  if (session_.user == "default" || request.Is(kScripting)) return true;
  if (request.Is(kAdminChanges) || request.Is(kAdminReads)) return false;
  if (session_.user == kReaderUser) {
    if (request.Is("hscan") || words == Words{"xgroup", "HELP"}) return true;
    return request.is_data ? !reference::MayWrite(words[0])
                           : !request.Is("publish spublish client|once");
  }
  if (request.is_invalid())
    return !request.Is(kOnAllKeys) && !request.Is("pubsub") && AreOfTenant(request.keys);
  if (request.is_data) return AreOfTenant(request.keys);
  if (request.Is("scan randomkey")) return AreOfTenant({request.After("MATCH").value_or("*")});
  if (request.Is("keys publish spublish")) return AreOfTenant({words[1]});
  if (request.Is("pubsub|channels pubsub|shardchannels")) return AreOfTenant({words.back()});
  if (request.Is("pubsub")) return AreOfTenant({words.begin() + 2, words.end()});
  return !request.Is("watch subscribe psubscribe ssubscribe") ||
         AreOfTenant({words.begin() + 1, words.end()});
}

// Returns the shapes of all errors that keep the request from running or from being queued. The
// documents do not say which of them has priority.
Words ConnectionModel::DueErrors(const Request& request) const {
  if (session_.user.empty() && !request.Is("auth hello quit reset")) return {"-NOAUTH"};
  Words errors;
  const auto add_if = [&](bool is_due, const char* shape) {
    if (is_due) errors.push_back(shape);
  };
  add_if(!IsPermitted(request), "-NOPERM");
  add_if(session_.select_has_failed &&
             (request.is_data || request.Is(kOnAllKeys) || request.Is("watch")),
         kSelectHasFailed);
  add_if(session_.protocol == 2 && !session_.subscriptions.empty() && !request.Is(kSubscribing) &&
             !request.Is("ping quit reset"),
         "-ERR Can't execute");
  if (IsQueued(request)) {
    add_if(request.is_data ? request.Is("hscan") : !request.Is(kQueuedWithoutKeys),
           "~ERR *inside MULTI");
    add_if(request.Is("select") && request.words.back() != StrCat(session_.database),
           "-ERR a transaction cannot");
  } else if (session_.once.has_value()) {
    add_if(request.is_data && !request.Is("hscan") && session_.once->empty(),
           "-ERR not done: the CLIENT ONCE before");
    add_if(request.Is(kAdminChanges) || request.Is(kPublishing), kCannotBeNamed);
  }
  // A transaction finds other mistakes only when it runs.
  const bool is_malformed =
      request.shape == "-ERR wrong number" || request.shape == "-ERR unknown command";
  add_if(request.is_invalid() && (is_malformed || !IsQueued(request) || !errors.empty()),
         request.shape.c_str());
  return errors;
}

void ConnectionModel::Reject(const Request& request, Words errors) {
  const bool may_reach_store = request.is_data || request.Is("cluster");
  if (!request.is_invalid() || !may_reach_store || !WasRefused())
    Expect(absl::StrJoin(errors, "|"));
  if (session_.user.empty()) return;
  Transaction& transaction = session_.transaction;
  transaction.has_failed |= transaction.is_open;
  transaction.watch_has_failed |= request.Is("watch") && HasShape(seen_, "-NOPERM|-ERR not done");
  const bool uses_name =
      request.is_data || request.Is(kOnAllKeys) || HasShape(seen_, kCannotBeNamed);
  if (uses_name && !transaction.is_open) session_.once.reset();
}

void ConnectionModel::Follow(const Query& query) {
  is_silent_ = false;
  if (query.words.empty()) {  // The request is not valid RESP.
    if (session_.restores) throw Undecided{"CLUSTER RESTORE has raised the limits"};
    must_close_ = true;
    if (query.shape.empty()) return;
    Read();
    return Expect(query.shape);
  }
  is_silent_ = session_.reply_mode != "on";
  if (session_.reply_mode == "skip") session_.reply_mode = "on";
  const Request request = Parse(query);
  for (const std::string& key : request.keys) {
    if (request.is_data && reference::MayWrite(request.words[0]))
      state_->written.emplace(session_.database, key);
  }
  frame_ = {};
  Answer(request);
  const bool is_push = session_.protocol == 3 && request.Is(kSubscribing) && !IsError(seen_, "");
  if (!frame_.Fits(session_.protocol) || frame_.is_push != is_push)
    Fail(StrCat("the types of RESP", session_.protocol));
  is_silent_ = false;
}

void ConnectionModel::Answer(Request request) {
  Words errors = DueErrors(request);
  const bool runs = errors.empty() && !IsQueued(request);
  // These two commands count as failed until they have run.
  if (request.Is("select")) session_.select_has_failed |= !errors.empty();
  if (request.Is("client|once")) session_.once = "";
  if (runs && request.Is("client|reply reset")) {
    const std::string mode = request.Is("reset") ? "on" : absl::AsciiStrToLower(request.words[2]);
    if (mode != "skip" || session_.reply_mode == "on") session_.reply_mode = mode;
    is_silent_ = mode != "on";
  }
  if (runs && request.is_data && !request.Is("hscan")) return RunData(request);
  Read();
  // A node may take a subcommand that it does not know for one that affects other clients.
  if (session_.once.has_value() && request.Is(kWithSubcommands) &&
      (request.is_invalid() || request.subcommand == "help") && HasShape(seen_, kCannotBeNamed))
    errors.push_back(kCannotBeNamed);
  if (!errors.empty()) {
    std::optional<bool>& has_script = state_->nodes[node_].has_script;
    if (request.Is("eval eval_ro") && has_script == false) has_script.reset();
    return Reject(request, std::move(errors));
  }
  if (runs) return Execute(request);
  Expect("+QUEUED");
  ResolveScript(request);
  session_.transaction.queued.push_back(std::move(request));
}

// Judges `seen_` as the reply to a command that the node answers itself.
void ConnectionModel::Execute(const Request& request) {
  using Model = ConnectionModel;
  constexpr std::pair<const char*, void (Model::*)(const Request&)> kHandlers[] = {
      {"watch", &Model::RunWatch},
      {"exec", &Model::RunExec},
      {"flushdb", &Model::RunFlush},
      {kOnAllKeys, &Model::RunListing},
      {"hscan", &Model::RunHashScan},
      {"auth", &Model::RunAuth},
      {"hello", &Model::RunHello},
      {"reset", &Model::RunReset},
      {"client|info client|list", &Model::RunClientList},
      {"client|kill", &Model::RunClientKill},
      {kSubscribing, &Model::RunSubscription},
      {kPublishing, &Model::RunPublish},
      {"pubsub", &Model::RunPubsub},
      {"script", &Model::RunScript},
      {"config|get config|set", &Model::RunConfig},
      {"time wait cluster|myid cluster|slots cluster|keyslot", &Model::RunNodeQuestion}};
  if (request.Is("cluster|dump cluster|backup") && WasRefused()) return;
  if (!request.shape.empty()) return Expect(request.shape);
  for (const auto& [names, run] : kHandlers) {
    if (request.Is(names)) return (this->*run)(request);
  }
  RunSessionCommand(request);
}

// --- Keys and transactions ---

// Turns a call of script() into one that the reference model knows, or gives it a shape.
void ConnectionModel::ResolveScript(Request& request) {
  if (!request.Is(kScripting) || !request.shape.empty()) return;
  Words& words = request.words;
  ConversationState::Node& node = state_->nodes[node_];
  if (!KeepsScripts(node) && node.has_script == true) node.has_script.reset();
  if (request.Is("eval eval_ro")) {
    node.has_script = FateOf(seen_) == Fate::kOk ? std::optional(true) : std::nullopt;
  } else if (!node.has_script.has_value() && IsQueued(request)) {
    throw Undecided{"a queued script may have been flushed"};
  } else if (!node.has_script.value_or(!IsError(seen_, "NOSCRIPT"))) {
    request.shape = "-NOSCRIPT";
    return;
  }
  if (request.keys.empty()) {
    request.shape = "$" + words.back();  // The script calls ECHO.
  } else if (words[2] == "0" && session_.database == 0) {
    request.shape = "-";
  } else if (session_.user == kTenantUser && !AreOfTenant({request.keys.back()})) {
    request.shape = request.Is("eval evalsha") ? "-NOPERM" : "-NOPERM|-ERR Write commands";
  } else {
    words[0] = words[0].ends_with("_ro") || session_.user == kReaderUser ? "eval_ro" : "eval";
    words[1] = reference::kCallScript;
    if (std::exchange(words[2], "1") == "0") words.insert(words.begin() + 3, request.keys[0]);
  }
}

std::set<ConnectionModel::Name> ConnectionModel::ObjectsOf(const Request& request) const {
  std::set<Name> objects;
  if (request.Is(kScripting) && request.words[2] == "0") {
    if (session_.database != 0) objects.emplace(session_.database, "");
  } else if (request.is_data) {
    for (const std::string& key : request.keys) objects.insert(ObjectIn(session_.database, key));
  }
  return objects;
}

void ConnectionModel::RunData(const Request& sent) {
  Request request = sent;
  const Words& words = request.words;
  const std::optional<std::string> once = std::exchange(session_.once, std::nullopt);
  const std::set<Name> objects = ObjectsOf(request);
  if (objects.size() > 1 && (!request.Is(kSplittable) || !settings().fan_out || once.has_value())) {
    Read();
    return Expect("-CROSSSLOT|-OVERLOADED");
  }
  const bool pops = request.Is("blpop brpop blmove brpoplpush bzpopmin bzpopmax");
  const std::string timeout = pops ? words.back() : request.After("BLOCK").value_or("");
  const auto must_wait = [&] {
    std::set<bool> are_null;
    for (const auto& replies : database().Predict({words}))
      are_null.insert(HasShape(replies[0], "_"));
    if (are_null.size() > 1) throw Undecided{"an unknown write may end a wait"};
    return *are_null.begin();
  };
  if (timeout == "0" && must_wait()) {
    request.shape = wire_->EndWait(words, request.keys[0]);
    // A retry of a named pop may still get an element, so a cancellation must not answer nil.
    if (pops && once.has_value() && (request.shape == "_" || request.shape == "-UNBLOCKED"))
      request.shape = "-UNBLOCKED not done";
    if (request.shape.empty()) NoteWrite({"rpush"}, request.keys);
  }
  Read();
  if (IsError(seen_, "UNBLOCKED") && !request.shape.starts_with("-UNBLOCKED") &&
      !wire_->MustBeOpen())
    throw Undecided{"the connection ends during a wait"};
  ResolveScript(request);
  if (!WasRefused(objects)) {
    // A node's clock may run fast, so only half of the time has to pass.
    if (timeout.size() == 4 && HasShape(seen_, "_") && !once.has_value()) {
      Require(
          state_->cluster->Now() - wire_->sent_at >= Milliseconds(5 * NumberIn(timeout.substr(2))),
          "no reply before the timeout");
    }
    const DatabaseModel::Replies seen = {seen_};
    Commit({request}, &seen, once);
  } else if (timeout == "0") {
    throw Undecided{"a wait has failed"};  // The next commands may have overtaken Wire::EndWait.
  } else if (is_silent_ || FateOf(seen_) == Fate::kUnknown) {
    if (objects.size() == 1) Commit({request}, nullptr, once);
    // Each part of a split command has an outcome of its own.
    std::map<Name, Words> parts;
    const size_t step = request.Is("mset") ? 2 : 1;
    for (size_t i = 0; objects.size() > 1 && i + 1 < words.size(); ++i) {
      const Name object = ObjectIn(0, words[1 + i - i % step]);
      parts.try_emplace(object, 1, words[0]).first->second.push_back(words[1 + i]);
    }
    for (const auto& [object, part] : parts) Commit({Parse({part})}, nullptr, once);
  }
}

// Executes the data commands among `requests` as one step. `seen` has a reply for each request, or
// is null if the outcome is unknown. Returns false for the retry of a named request that is done.
bool ConnectionModel::Commit(const std::vector<Request>& requests,
                             const DatabaseModel::Replies* seen,
                             const std::optional<std::string>& once) {
  DatabaseModel::Commands commands;
  DatabaseModel::Replies replies;
  std::optional<Name> written;
  for (size_t i = 0; i < requests.size(); ++i) {
    const Request& request = requests[i];
    if (!request.is_data) continue;
    if (request.Is(kScripting) || reference::MayWrite(request.words[0])) {
      NoteWrite(request.words, request.keys);
      if (request.shape.empty()) written = ObjectIn(session_.database, request.keys.at(0));
    }
    if (seen != nullptr) Require(HasShape((*seen)[i], request.shape), request.shape);
    if (!request.shape.empty()) continue;
    commands.push_back(request.words);
    if (seen != nullptr) replies.push_back((*seen)[i]);
  }
  if (once.has_value() && written.has_value()) {
    const auto [first, is_first] = state_->named.try_emplace({session_.user, *once, *written});
    // An object need not remember a wait that has timed out.
    if (is_first && seen != nullptr && !HasShape(seen_, "_")) first->second = replies;
    if (!is_first) {
      if (!first->second.has_value()) throw Undecided{"a first attempt may not be remembered"};
      Require(seen == nullptr || replies == *first->second,
              "the first answer, " + ToString(Reply::Array(*first->second)));
      return false;
    }
  }
  if (seen == nullptr) {
    if (written.has_value()) database().AddUnknown(std::move(commands));
  } else if (!database().Apply(commands, &replies, session_.protocol)) {
    Fail(StrCat(ToString(Reply::Array(database().Predict(commands)[0])), " in RESP",
                session_.protocol, ", after the earlier commands"));
  }
  return true;
}

// Notes which transactions a write may abort, by the rules for WATCH in docs/COMMANDS.md.
void ConnectionModel::NoteWrite(const Words& words, const Words& keys) {
  const bool may_delete = !Request{{{words[0]}}}.Is("set mset incr append rpush hset");
  for (const std::string& key : keys) {
    for (ConnectionModel* const connection : state_->connections) {
      for (auto& [name, watch] : connection->session_.transaction.watched) {
        if (ObjectIn(name.first, name.second) != ObjectIn(session_.database, key)) continue;
        watch.may_abort |= name.second == key || !settings().is_upgraded ||
                           (may_delete && !database().Has(name.second));
      }
    }
  }
}

void ConnectionModel::RunWatch(const Request& request) {
  Transaction& transaction = session_.transaction;
  if (transaction.is_open) return Expect("-ERR WATCH inside MULTI");
  transaction.watch_has_failed |= WasRefused();
  if (WasRefused()) return;
  Expect("+OK");
  for (const std::string& key : request.keys) {
    if (!transaction.watched.contains({session_.database, key}))
      transaction.watched[{session_.database, key}] = {database().Watch(key)};
  }
}

Words ConnectionModel::ErrorsOfExec(const Transaction& transaction,
                                    const std::optional<std::string>& once) const {
  if (!transaction.is_open) return {"-ERR EXEC without MULTI"};
  if (transaction.has_failed || transaction.watch_has_failed || once == "") return {"-EXECABORT"};
  bool writes = false, publishes = false, can_be_named = transaction.watched.empty();
  for (const Request& request : transaction.queued) {
    writes |= request.is_data && reference::MayWrite(request.words[0]);
    publishes |= request.Is(kPublishing);
    can_be_named &= !request.Is(kAdminChanges);
  }
  if (once.has_value() && (!can_be_named || (publishes && !writes))) return {kCannotBeNamed};
  return {};
}

void ConnectionModel::RunExec(const Request&) {
  const std::optional<std::string> once = std::exchange(session_.once, std::nullopt);
  Words errors = ErrorsOfExec(session_.transaction, once);
  Transaction transaction;
  if (session_.transaction.is_open) std::swap(transaction, session_.transaction);
  std::set<Name> objects;
  bool may_abort = false;
  for (const Request& request : transaction.queued) objects.merge(ObjectsOf(request));
  for (const auto& [name, watch] : transaction.watched) {
    objects.insert(ObjectIn(name.first, name.second));
    may_abort |= watch.may_abort || state_->databases[name.first].has_unknown_writes();
    // The removal of tombstones aborts the watch of a missing key (docs/OPERATIONS.md).
    may_abort |= settings().removes_tombstones && !state_->databases[name.first].Has(name.second);
  }
  if (objects.size() > 1) errors.push_back("-CROSSSLOT");
  if (!errors.empty()) return Expect(absl::StrJoin(errors, "|"));
  if (!objects.empty() && WasRefused(objects)) {
    if (FateOf(seen_) == Fate::kUnknown) Commit(transaction.queued, nullptr, once);
    return;
  }
  if (HasShape(seen_, "_")) {
    Require(may_abort, "the transaction to run, because no watched key was written");
    // An aborted transaction is a write that changes nothing.
    for (const Request& request : transaction.queued) NoteWrite({"set"}, request.keys);
    return Expect(Reply::NullArray());
  }
  for (const auto& [name, watch] : transaction.watched)
    Require(state_->databases[name.first].AssumeUnchanged(watch.number),
            "nil, because of a write to " + name.second);
  Expect(StrCat("*", transaction.queued.size()));
  const DatabaseModel::Replies replies = seen_.items;
  const bool is_first = Commit(transaction.queued, &replies, once);
  for (size_t i = 0; i < replies.size(); ++i) {
    Request& request = transaction.queued[i];
    seen_ = replies[i];
    if (!is_first && request.Is(kPublishing)) request.shape = ":0";
    if (!request.is_data) Execute(request);
  }
}

void ConnectionModel::RunFlush(const Request&) {
  Words words = state_->keys;
  words.insert(words.begin(), "del");
  NoteWrite(words, state_->keys);
  if (FateOf(seen_) == Fate::kUnknown) database().AddUnknown({words});
  if (WasRefused()) return;
  Expect("+OK");
  database().Apply({words}, nullptr, session_.protocol);
}

// Judges a whole scan as HGETALL, or as HGET if its pattern is the name of one field.
void ConnectionModel::RunHashScan(const Request& request) {
  session_.once.reset();
  if (WasRefused() || database().has_unknown_writes()) return;
  Expect("*2|-WRONGTYPE");
  Words read = {"hgetall", request.words[1]};
  DatabaseModel::Replies seen = {seen_};
  if (!seen_.items.empty()) {
    if (seen_.items[0].text != "0") return;
    const std::vector<Reply>& items = seen_.items[1].items;
    seen[0] = Reply::Map(items);
    if (const std::optional<std::string> field = request.After("MATCH")) {
      Require(items.empty() || (items.size() == 2 && items[0].text == *field), "only " + *field);
      read = {"hget", request.words[1], *field};
      seen[0] = items.empty() ? Reply::Null() : items[1];
    }
  }
  Commit({Parse({read})}, &seen, std::nullopt);
}

// Judges KEYS, one call of SCAN, RANDOMKEY and DBSIZE by the reads that they imply.
void ConnectionModel::RunListing(const Request& request) {
  session_.once.reset();
  if (WasRefused()) return;
  const auto implies = [&](const Words& read, const Reply& reply) {
    const DatabaseModel::Replies replies = {reply};
    if (!database().Apply({read}, &replies, session_.protocol))
      Fail(StrCat("what agrees with ", absl::StrJoin(read, " "), ": ",
                  ToString(database().Predict({read})[0][0])));
  };
  Expect(request.Is("dbsize")      ? ":"
         : request.Is("randomkey") ? "$|_"
         : request.Is("scan")      ? "*2"
                                   : "*");
  if (session_.database == 0 && HasShape(seen_, ":|$")) return;  // Other clients have keys there.
  if (request.Is("dbsize")) {
    Words all = state_->keys;
    all.insert(all.begin(), "exists");
    return implies(all, seen_);
  }
  if (HasShape(seen_, "$")) return implies({"exists", seen_.text}, Reply::Integer(1));
  const std::string pattern =
      request.Is("keys") ? request.words[1] : request.After("MATCH").value_or("*");
  const std::optional<std::string> type = request.After("TYPE");
  const bool is_whole = !request.Is("scan") || (seen_.items[0].text == "0" && !type.has_value());
  const std::vector<Reply>& names = request.Is("scan") ? seen_.items[1].items : seen_.items;
  int64_t found = 0;
  for (const std::string& key : state_->keys) {
    if (!FitsPattern(key, pattern)) continue;
    const int64_t count = std::ranges::count(names, Reply::Bulk(key));
    found += count;
    // A listing is no snapshot, so an unknown write may take effect between two of its keys.
    if (database().has_unknown_writes()) continue;
    if (count > 0 || is_whole) implies({"exists", key}, Reply::Integer(count));
    if (count > 0 && type.has_value()) implies({"type", key}, Reply::Simple(*type));
  }
  Require(found == std::ssize(names), "only keys that match " + pattern);
}

// --- The session ---

// Returns true if the login has succeeded. Otherwise it judges the reply.
bool ConnectionModel::LogIn(const std::string& user, const std::string& password) {
  const bool has_password = !settings().password.empty();
  if (has_password && IsError(seen_, "OVERLOADED")) return false;
  const bool is_limited =
      has_password && settings().has_limited_users && (user == kReaderUser || user == kTenantUser);
  if ((user != "default" && !is_limited) || (has_password && password != settings().password)) {
    Expect("-WRONGPASS");
    return false;
  }
  if (std::exchange(session_.user, user) == user) return true;
  if (session_.once.has_value()) session_.once = "";
  session_.restores = session_.is_monitor = false;
  return true;
}

void ConnectionModel::RunAuth(const Request& request) {
  const Words& words = request.words;
  if (words.size() == 2 && settings().password.empty()) return Expect("-ERR AUTH");
  if (LogIn(words.size() == 2 ? "default" : words[1], words.back())) Expect("+OK");
}

void ConnectionModel::RunHello(const Request& request) {
  const std::optional<std::string> user = request.After("AUTH");
  if (user.has_value() && !LogIn(*user, *request.After("AUTH", 2))) return;
  if (session_.user.empty()) return Expect("-NOAUTH");
  if (request.words.size() > 1) session_.protocol = std::stoi(request.words[1]);
  session_.name = request.After("SETNAME").value_or(session_.name);
  Require((seen_.kind == Reply::Kind::kMap) == (session_.protocol == 3), "a map only in RESP3");
  Expect(StrCat("~server redis version 7.0.* proto ", session_.protocol, " id ", Field("id", "*"),
                " mode standalone role master modules"));
}

void ConnectionModel::RunReset(const Request&) {
  session_ = {};
  if (settings().password.empty()) session_.user = "default";
  Expect("+RESET");
}

void ConnectionModel::RunSessionCommand(const Request& request) {
  const Words& words = request.words;
  Transaction& transaction = session_.transaction;
  if (request.Is("ping") && session_.protocol == 2 && !session_.subscriptions.empty())
    return Expect(Reply::Array(model::Bulks({"pong", words.size() > 1 ? words[1] : ""})));
  if (request.Is("ping echo"))
    return Expect(words.size() > 1 ? Reply::Bulk(words[1]) : Reply::Simple("PONG"));
  if (request.Is("acl")) return Expect(Reply::Bulk(session_.user));
  if (request.Is("client|id")) return Expect(":" + Field("id"));
  if (request.Is("client|getname"))
    return Expect(session_.name.empty() ? Reply::Null() : Reply::Bulk(session_.name));
  if (request.Is("multi") && std::exchange(transaction.is_open, true))
    return Expect("-ERR MULTI calls can not be nested");
  if (request.Is("discard")) session_.once.reset();
  if (request.Is("discard") && !transaction.is_open) return Expect("-ERR DISCARD without MULTI");
  Expect("+OK");
  if (request.Is("discard unwatch")) transaction = {};
  if (request.Is("client|setname")) {
    session_.name = words[2];
    for (ConnectionModel* const other : Neighbours()) {
      if (other->session_.is_monitor && words[2].starts_with("resp:"))
        other->due_lines_.insert(
            StrCat("*.* ?", session_.database, " ", Field("addr", "*"), "] * \"", words[2], "\""));
    }
  }
  if (request.Is("client|setinfo")) fields_[absl::AsciiStrToLower(words[2])] = words[3];
  if (request.Is("client|once")) session_.once = words[2];
  if (request.Is("select")) session_.database = std::stoi(words[1]);
  session_.select_has_failed &= !request.Is("select");
  session_.restores |= request.Is("cluster|restore");
  session_.is_monitor |= request.Is("monitor");
  may_get_lines_ |= session_.is_monitor;
  must_close_ = request.Is("quit");
}

// Returns true if this connection passes the filters of a CLIENT LIST or CLIENT KILL.
bool ConnectionModel::IsSelectedBy(const Request& request) const {
  if (request.words.size() == 3) return request.words[2] == Field("addr");
  const auto passes = [&](const char* filter, const std::string& value) {
    return request.After(filter).value_or(value) == value;
  };
  return (passes("ID", Field("id")) || request.After("ID", 2) == Field("id")) &&
         passes("ADDR", Field("addr")) && passes("LADDR", Field("laddr")) &&
         passes("USER", session_.user) &&
         passes("TYPE", session_.subscriptions.empty() ? "normal" : "pubsub");
}

void ConnectionModel::RunClientList(const Request& request) {
  Expect("$");
  std::map<std::string, std::map<std::string, std::string>> lines;  // the fields of each id
  for (const absl::string_view line : absl::StrSplit(seen_.text, '\n', absl::SkipEmpty())) {
    std::map<std::string, std::string> fields = absl::StrSplit(line, absl::ByAnyChar(" ="));
    Require(session_.user == "default" || fields["user"] == session_.user,
            "only the user's own connections");
    Require(!request.After("ID") || std::ranges::count(request.words, fields["id"]) > 0,
            "only the given ids");
    for (const char* name : {"id", "addr", "laddr"}) {
      if (request.Is("client|info")) fields_.emplace(name, fields[name]);
    }
    lines[fields["id"]] = fields;
  }
  for (const ConnectionModel* const other : Neighbours()) {
    const Session& its = other->session_;
    const std::string id = other->Field("id");
    if (id.empty() || (!lines.contains(id) && !IsSureOf(other))) continue;
    const bool is_visible = session_.user == "default" || its.user == session_.user;
    const bool is_due =
        request.Is("client|info") ? other == this : is_visible && other->IsSelectedBy(request);
    Require(lines.contains(id) == is_due, StrCat(is_due ? "a" : "no", " line with the id ", id));
    std::map<std::string, std::string> fields = other->fields_;
    fields.merge(ListedFieldsOf(its));
    for (const auto& [name, value] : fields)
      Require(!is_due || lines[id][name] == value, StrCat(name, "=", value, " for the id ", id));
  }
}

// Each request names one id or address, so that it kills no other client.
void ConnectionModel::RunClientKill(const Request& request) {
  const bool has_filters = request.words.size() > 3;
  const char* const nobody = has_filters ? ":0" : "-ERR No such client";
  for (ConnectionModel* const other : Neighbours()) {
    if (!other->IsSelectedBy(request) ||
        (other == this && has_filters && request.After("SKIPME") != "no"))
      continue;
    other->must_close_ = true;
    if (IsSureOf(other) || !HasShape(seen_, nobody)) return Expect(has_filters ? ":1" : "+OK");
  }
  Expect(nobody);
}

// --- Messages. Each node has channels of its own, so no message or count comes from another. ---

// Returns the open connections of the conversation at this node, including this one.
std::vector<ConnectionModel*> ConnectionModel::Neighbours() const {
  std::vector<ConnectionModel*> here = state_->connections;
  std::erase_if(here, [&](const ConnectionModel* other) {
    return other->node_ != node_ || other->must_close_;
  });
  return here;
}

void ConnectionModel::RunSubscription(const Request& request) {
  const std::string& command = request.words[0];
  const bool leaves = StrContains(command, "unsub");
  const std::string kind = command.substr(0, command.find(leaves ? "unsub" : "sub"));
  if (!leaves && IsError(seen_, "CLUSTERDOWN") && WasRefused()) return;
  auto& subscriptions = session_.subscriptions;
  const auto count = [&](const std::string& of) {
    return std::ranges::count_if(subscriptions, [&](const auto& one) { return one.first == of; });
  };
  const bool leaves_all = request.words.size() == 1;
  for (size_t i = 1;; ++i) {
    Expect("*3");
    Reply name = Reply::Null();
    if (!leaves_all || count(kind) > 0) {
      name = Reply::Bulk(leaves_all ? seen_.items[1].text : request.words[i]);
      Require(subscriptions.erase({kind, name.text}) > 0 || !leaves_all, "a subscribed name");
      if (!leaves) subscriptions.emplace(kind, name.text);
    }
    Expect(Reply::Array({Reply::Bulk(command), name,
                         Reply::Integer(kind == "s" ? count("s") : count("") + count("p"))}));
    if (leaves_all ? count(kind) == 0 : i + 1 == request.words.size()) return;
    Read();
  }
}

void ConnectionModel::RunPublish(const Request& request) {
  const std::string& channel = request.words[1];
  int64_t least = 0, most = 0;
  for (ConnectionModel* const other : state_->connections) {
    for (const auto& [kind, name] : other->session_.subscriptions) {
      if (other->must_close_ || (kind == "s") != request.Is("spublish") ||
          (kind == "p" ? !FitsPattern(channel, name) : channel != name))
        continue;
      // Each channel is used at one node. Only a retry of a refused request publishes to it at
      // another node, and that message may arrive at any later time.
      if (other->node_ != node_) throw Undecided{"a retry has published at another node"};
      Words message = {kind + "message", channel, request.words[2]};
      if (kind == "p") message.insert(message.begin() + 1, name);
      other->due_messages_.insert(
          MessageText(Reply::Array(model::Bulks(message)), other->session_.protocol == 3));
      least += IsSureOf(other);
      ++most;
    }
  }
  Expect(StrCat(":", least, "|:", most));
}

void ConnectionModel::RunPubsub(const Request& request) {
  const Words& words = request.words;
  const std::string kind = request.Is("pubsub|numpat")               ? "p"
                           : request.subcommand.starts_with("shard") ? "s"
                                                                     : "";
  std::map<std::string, int64_t> least, most;
  for (const ConnectionModel* const other : Neighbours()) {
    for (const auto& [its_kind, name] : other->session_.subscriptions) {
      if (its_kind != kind) continue;
      if (IsSureOf(other)) ++least[name];
      ++most[name];
    }
  }
  if (kind == "p")
    return Require(HasShape(seen_, ":") && seen_.integer >= std::ssize(least),
                   "a count of all patterns");
  if (request.subcommand.ends_with("numsub")) {
    Words counts;
    for (const std::string& name : std::span(words).subspan(2))
      counts.push_back(StrCat(name, " [", least[name], most[name], "]"));
    return Expect("~" + absl::StrJoin(counts, " "));
  }
  Expect("*");
  const std::string pattern = words.size() > 2 ? words[2] : "*";
  for (const auto& [name, count] : least)
    Require(std::ranges::count(seen_.items, Reply::Bulk(name)) == FitsPattern(name, pattern),
            name + " if it matches");
  for (const Reply& name : seen_.items)
    Require(pattern == "*" || most.contains(name.text), "only channels in use");
}

bool ConnectionModel::TakeMessage(const Frame& frame) {
  const Reply& reply = frame.reply;
  if (reply.kind == Reply::Kind::kSimple &&
      absl::ascii_isdigit(static_cast<uint8_t>(reply.text[0]))) {
    lines_.insert(reply.text.substr(0, 200));
    return true;
  }
  if (reply.items.empty() || !HasShape(reply.items[0], "$message|$pmessage|$smessage"))
    return false;
  messages_.insert(MessageText(reply, frame.is_push));
  return true;
}

// A message may overtake the replies to earlier commands, so its place among them is not judged.
void ConnectionModel::CheckMessages() {
  if (messages_ != due_messages_) {
    throw WrongReply{kMessagesArriveName,
                     StrCat("the connection got {", absl::StrJoin(messages_, ", "),
                            "} instead of {", absl::StrJoin(due_messages_, ", "), "}")};
  }
  for (const std::string& line : lines_) {
    if (!may_get_lines_ || (!settings().password.empty() && StrContains(line, settings().password)))
      throw WrongReply{kRepliesMatchName, "MONITOR must not show " + line};
    std::erase_if(due_lines_, [&](const std::string& due) { return FitsPattern(line, due); });
  }
  if (!due_lines_.empty())
    throw WrongReply{kRepliesMatchName, "MONITOR has not shown " + *due_lines_.begin()};
  messages_ = due_messages_ = lines_ = {};
  may_get_lines_ = session_.is_monitor;
}

// --- The node ---

void ConnectionModel::RunScript(const Request& request) {
  ConversationState::Node& node = state_->nodes[node_];
  if (request.Is("script|exists")) {  // The request names script(), and then an unknown script.
    const bool is_cached = node.has_script == true && KeepsScripts(node);
    return Expect(is_cached ? "~1 0" : node.has_script == false ? "~0 0" : "~[01] 0");
  }
  node.has_script = request.Is("script|load");
  Expect(*node.has_script ? "$" + model::Sha1Hex(script()) : "+OK");
}

// CONFIG GET names one setting. A valid CONFIG SET is sent only to an exclusive node.
void ConnectionModel::RunConfig(const Request& request) {
  std::map<std::string, std::string>& known = state_->nodes[node_].settings;
  const Words& words = request.words;
  if (request.Is("config|set")) {
    for (size_t i = 2; i < words.size(); i += 2) known[words[i]] = words[i + 1];
    return Expect("+OK");
  }
  Expect("*2");
  Expect(Reply::Map(
      model::Bulks({words[2], known.contains(words[2]) ? known[words[2]] : seen_.items[1].text})));
}

void ConnectionModel::RunNodeQuestion(const Request& request) {
  const ClusterFacts& cluster = *state_->cluster;
  if (request.Is("cluster|keyslot"))
    return Expect(session_.database == 0 ? ":15495" : ":");  // The object is "a".
  if (request.Is("cluster|myid"))
    return Expect(wire_->IsQuiet() ? absl::StrFormat("$%040x", node_.value()) : "$");
  if (request.Is("wait")) {
    const int64_t members = std::ranges::count_if(
        cluster.Nodes(), [&](NodeId id) { return cluster.IsSettledMember(id); });
    Expect(":");
    Require(!wire_->IsQuiet() || (seen_.integer <= members / 2 && seen_.integer >= (members >= 3)),
            "the rest of a majority");
  } else if (request.Is("time")) {
    Expect("*2");
    const int64_t ms = NumberIn(seen_.items[0].text) * 1000 + NumberIn(seen_.items[1].text) / 1000;
    Require(cluster.ClockErrorMax() != Duration() || (cluster.WallAt(wire_->sent_at).ms - 2 <= ms &&
                                                      ms <= cluster.WallAt(cluster.Now()).ms + 2),
            "the present time");
  } else {
    std::map<int64_t, int64_t> ranges;
    for (const Reply& range : seen_.items)
      Require(range.items.size() > 2 &&
                  ranges.emplace(range.items[0].integer, range.items[1].integer).second,
              "ranges with nodes");
    int64_t next = 0;
    for (const auto& [first, last] : ranges)
      Require(std::exchange(next, last + 1) == first, "each slot once");
    Require(next == 16384, "all slots");
  }
}

}  // namespace paxosstore::sim::resp
