// Random conversations, which ConnectionModel judges. One or two connections take turns to send
// pipelines from server.grammar. Then a new connection reads and deletes the keys.
//
// This file judges what is not a reply: whether a node may stay silent, or close a connection.
#include <algorithm>
#include <deque>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "core/model/script/script.h"
#include "sim/store/clients/resp/connection_model.h"
#include "sim/store/clients/resp/resp_client.h"
#include "sim/store/model/reference/reference.h"

namespace paxosstore::sim::resp {
namespace {

using absl::StrCat;

// A node of a quiet cluster must answer within this time. KEYS takes seconds with tiny pages.
constexpr Duration kQuietReplyWithin = Seconds(15);
// In a quiet cluster, a wait is cancelled within this time after its client has left.
constexpr Duration kCancelledWithin = Milliseconds(400);
// A node looks for idle connections once a second.
constexpr Duration kIdleClosedWithin = Milliseconds(1500);
// Other operations use the client numbers below this one in CLIENT ONCE.
constexpr uint64_t kConversationNames = uint64_t{1} << 51;
// No reply has this shape, so the model accepts only a refusal.
constexpr char kNoReply[] = "+no reply, because nothing has ended the wait";
constexpr const char* kTopics[] = {"transactions", "transactions", "databases", "session",
                                   "logins",       "channels",     "names",     "scripts",
                                   "types",        "server",       "mistakes",  "node"};

// The exception for a connection that has ended with requests that were certainly not executed.
struct RestNotDone {};

bool IsOfStoppingNode(const Frame& frame) { return IsError(frame.reply, "LOADING not done"); }

// One connection of a conversation, with its model.
class Speaker final : public ConnectionModel::Wire {
 public:
  Speaker(RespClient* client, ConversationState* state, NodeId node, Greeting greeting)
      : client_(*client),
        state_(*state),
        connection_(client->Own(node, greeting)),
        model_(state, this, node, greeting != Greeting::kNone) {
    sent_at = began_;
    connection_.OnFrame([this](std::string_view bytes) {
      if (frames_.empty()) client_.After({}, [this] { client_.Wake(); });
      frames_.push_back(DecodeFrame(bytes));
    });
  }

  // Sends `queries` as one pipeline, and judges all that the node sends.
  void Say(const Queries& queries, Manner manner) {
    Send(queries, std::move(manner));
    try {
      for (; next_ < queries_.size() && !model_.must_close(); ++next_) {
        const std::string user = model_.session().user;
        model_.Follow(queries_[next_]);
        client_
            .tally(user.empty()        ? kLoginFirstName
                   : user == "default" ? kRepliesMatchName
                                       : kUserLimitsName)
            .Judged();
      }
      if (model_.must_close() || hangup_ != Hangup::kNone) return AwaitEnd();
      model_.CheckMessages();
      connection_.Finish();
    } catch (const RestNotDone&) {
      has_ended_ = true;
    }
  }

  // Checks that the node closes the connection without another reply.
  void AwaitEnd() {
    has_ended_ = true;
    if (!Await([this] { return connection_.closed(); }) && IsQuiet())
      throw WrongReply{kRepliesMatchName, "the node does not close the connection"};
    for (const Frame& frame : frames_) {
      if (!model_.TakeMessage(frame) && !HasShape(frame.reply, "-LOADING|-ERR max number"))
        throw WrongReply{kRepliesMatchName, "a reply has no request: " + ToString(frame.reply)};
    }
    connection_.Close();
  }

  // Says nothing for longer than the node's idle timeout, which spares only subscribers.
  void StayIdle() {
    client_.Sleep(client_.cluster().settings().idle_timeout + kIdleClosedWithin);
    if (model_.session().subscriptions.empty() && !model_.session().is_monitor) AwaitEnd();
  }

  Frame Receive() override {
    Await([this] { return !frames_.empty() || !connection_.busy(); });
    if (frames_.empty()) JudgeMissingReply();
    if (IsOfStoppingNode(frames_.front()) && !IsQuiet()) AwaitStop();
    Frame frame = std::move(frames_.front());
    frames_.pop_front();
    last_ = frame.reply.items.empty() ? frame.reply : model::Reply();
    return frame;
  }

  std::string EndWait(const Words& command, const std::string& key) override {
    RandomStream random = client_.Details();
    const bool outlasts_timeout = random.Below(8) == 1 && IsQuiet();
    const Duration pause = random.Between({}, Milliseconds(1 << random.Below(8))) +
                           client_.cluster().settings().idle_timeout * (outlasts_timeout ? 2 : 0);
    if (!StaysBlockedFor(pause)) return kNoReply;
    const uint64_t way = random.Below(model_.Field("id").empty() ? 4 : 6);
    if (way >= 4) return Unblock(way == 4);
    if (way < 2 || !IsQuiet()) return AddElement(command, key);
    if (!StaysBlockedFor(Milliseconds(50))) return kNoReply;
    hangup_ = way == 2               ? Hangup::kHalfClose
              : random.Below(2) == 0 ? Hangup::kClose
                                     : Hangup::kReset;
    connection_.HangUp(hangup_);
    may_drop_replies_ = true;
    if (hangup_ == Hangup::kHalfClose) return "-UNBLOCKED not done";
    // The wait of a client that has left takes no element, as the final reads will show.
    client_.Sleep(kCancelledWithin);
    if (!IsQuiet() || client_.shared().bursts > 0) throw Undecided{"a cancellation may be delayed"};
    AddElement(command, key);
    throw RestNotDone();
  }

  bool IsQuiet() const override {
    return was_member_ && client_.cluster().IsSettledMember(node()) &&
           client_.cluster().QuietSince(began_);
  }
  bool MustBeOpen() const override {
    return IsQuiet() && !has_ended_ && hangup_ == Hangup::kNone && !MayBeIdle() &&
           ReasonToClose() == nullptr;
  }

  // Describes the request that is being judged, and the ones before it.
  std::string Describe() const {
    Words shown;
    for (size_t i = next_ - std::min<size_t>(next_, 8); i <= next_ && i < queries_.size(); ++i)
      shown.push_back(Shown(queries_[i]));
    return StrCat("\n  client ", client_.number(), " at node ", node().value(),
                  " sent: ", absl::StrJoin(shown, "; "));
  }
  size_t unjudged() const { return queries_.size() - next_; }
  bool has_ended() const { return has_ended_; }
  NodeId node() const { return connection_.node(); }
  const ConnectionModel& model() const { return model_; }
  const model::Reply& last() const { return last_; }  // the last reply, unless that has items

 private:
  void Send(const Queries& queries, Manner manner) {
    queries_ = queries;
    next_ = 0;
    was_idle_ = MayBeIdle();
    sent_at = client_.now();
    hangup_ = manner.hangup;
    patience_ = manner.timeout + manner.read_after;
    manner.timeout = Seconds(3600);
    may_drop_replies_ =
        manner.hangup_at < Manner::kWhole || hangup_ == Hangup::kClose || hangup_ == Hangup::kReset;
    const ConnectionModel::Session& session = model_.session();
    may_be_logged_out_ = session.user.empty() || !has_spoken_;
    may_listen_ = !session.subscriptions.empty();
    has_spoken_ = true;
    for (const Query& query : queries) {
      const std::string name = query.words.empty() ? "" : absl::AsciiStrToLower(query.words[0]);
      may_be_logged_out_ |= name == "reset";
      may_listen_ |= name.ends_with("subscribe");
      may_monitor_ |= name == "monitor";
      // Closing a socket with unread input resets the connection. A half-close cancels a wait.
      const bool has_more =
          &query != &queries.back() || !manner.cuts.empty() || query.raw.size() > 100;
      may_drop_replies_ |=
          ((name.empty() || name == "quit") && has_more) || (name.empty() && query.shape.empty());
      may_drop_replies_ |=
          hangup_ != Hangup::kNone && (name.starts_with('b') || name.starts_with("xread"));
    }
    connection_.Start(queries, std::move(manner),
                      [this](const Answers& answers) { unanswered_ = answers; });
  }

  // Waits for `condition` as long as a client would, and much longer while the cluster is quiet.
  bool Await(absl::FunctionRef<bool()> condition) {
    for (const Instant from = client_.now(); !condition();) {
      const Duration waited = client_.now() - from;
      if (waited >= (IsQuiet() ? kQuietReplyWithin : patience_)) return false;
      client_.Sleep(std::max(waited / 2, Milliseconds(50)), condition);
    }
    return true;
  }

  bool MayBeIdle() const {
    const Duration timeout = client_.cluster().settings().idle_timeout;
    return timeout != Duration() && model_.session().subscriptions.empty() &&
           client_.now() - sent_at > timeout / 2;
  }

  // Returns why even a healthy node may have closed the connection, or null.
  const char* ReasonToClose() const {
    const ServerSettings& settings = client_.cluster().settings();
    if (may_drop_replies_) return "the client has cut the connection short";
    if (was_idle_) return "the connection was idle";
    if (may_be_logged_out_ && (!settings.password.empty() || settings.clients_max > 0))
      return "other connections may displace one without a login";
    if (may_monitor_ && settings.output_max > 0) return "MONITOR may exceed the output limit";
    if (may_listen_ && !client_.cluster().QuietSince(began_ - Seconds(1)))
      return "a subscriber may have missed messages";
    return nullptr;
  }

  [[noreturn]] void JudgeMissingReply() const {
    const bool is_closed = !connection_.busy();
    const char* const reason = is_closed ? ReasonToClose() : nullptr;
    if (reason == nullptr && IsQuiet())
      throw WrongReply{kRepliesMatchName, is_closed ? "a healthy node has closed the connection"
                                                    : "a healthy node does not answer"};
    // The connection knows which requests were not sent, or have met a planned stop.
    const bool is_certain = is_closed && (reason == nullptr || hangup_ != Hangup::kNone);
    if (is_certain && unanswered_[next_].fate == Fate::kNotDone) throw RestNotDone();
    throw Undecided{reason != nullptr ? reason : "a fault has cost the reply"};
  }

  // A node that stops may refuse any request. The keys stay known if it refuses all that remain.
  [[noreturn]] void AwaitStop() {
    Await([this] { return frames_.size() >= unjudged() || !connection_.busy(); });
    if (frames_.size() == unjudged() && std::ranges::all_of(frames_, IsOfStoppingNode))
      throw RestNotDone();
    throw Undecided{"the node is stopping"};
  }

  // Sleeps for `length`. Returns false as soon as there is a reply or the connection has ended.
  bool StaysBlockedFor(Duration length) {
    const auto has_news = [this] {
      while (!frames_.empty() && model_.TakeMessage(frames_.front())) frames_.pop_front();
      return !frames_.empty() || !connection_.busy();
    };
    return client_.Sleep(length, has_news) && !has_news();
  }

  // Lets another connection, at any node, write the element for which `command` waits.
  std::string AddElement(const Words& command, const std::string& key) {
    const int database = model_.session().database;
    const Words write = command[0] == "xread" ? Words{"xadd", key, "99999999999999-1", "f", "v"}
                        : command[0].starts_with("bz") ? Words{"zadd", key, "1.5", "m"}
                                                       : Words{"rpush", key, "e"};
    Connection& other = client_.Own(client_.Details().Below(2) == 0 ? node() : client_.DrawNode());
    const Answer answer = other.Exchange({{{"SELECT", StrCat(database)}, "+OK"}, {write}})[1];
    other.Close();
    if (!answer.ok() || IsError(answer.reply, ""))
      throw Undecided{"the element for a wait was refused"};
    state_.databases[database].Apply({write}, nullptr, 2);

    return "";
  }

  // CLIENT UNBLOCK answers 0 until the blocking command has begun.
  std::string Unblock(bool with_error) {
    Connection& other = client_.Usual(node());
    const std::string id = model_.Field("id");
    if (other.Ask({{"CLIENT", "LIST", "ID", id}, "$"})
            .reply.text.find(" addr=" + model_.Field("addr") + " ") == std::string::npos)
      throw Undecided{"another process has answered"};
    Words words = {"CLIENT", "UNBLOCK", id};
    if (with_error || client_.Details().Below(2) == 1)
      words.push_back(with_error ? "ERROR" : "TIMEOUT");
    for (Duration pause = Milliseconds(5); pause < Seconds(3); pause = pause * 2) {
      const Answer answer = other.Ask({words, ":0|:1"});
      if (!answer.ok()) throw Undecided{"a fault has cost the reply"};
      if (answer.reply.integer == 1) return with_error ? "-UNBLOCKED" : "_";
      if (!StaysBlockedFor(pause)) break;
    }
    return kNoReply;
  }

  RespClient& client_;
  ConversationState& state_;
  Connection& connection_;
  ConnectionModel model_;
  const Instant began_ = client_.now();
  const bool was_member_ = client_.cluster().IsSettledMember(node());
  std::deque<Frame> frames_;  // the frames that the model has not read yet
  model::Reply last_;
  bool has_spoken_ = false, has_ended_ = false, may_monitor_ = false;

  // The remaining members describe the newest pipeline.
  Queries queries_;
  size_t next_ = 0;     // the index of the query that is being judged
  Answers unanswered_;  // the fate that each query has if the connection has ended before its reply
  Duration patience_;
  Hangup hangup_ = Hangup::kNone;
  bool was_idle_ = false, may_drop_replies_ = false, may_be_logged_out_ = false,
       may_listen_ = false;
};

class Conversation {
 public:
  // Pipelines are drawn from the sections `topics`, and from `further_topics` random ones.
  Conversation(RespClient* client, Words topics, int further_topics)
      : client_(*client), random_(client->Details()), topics_(std::move(topics)) {
    while (further_topics-- > 0) topics_.push_back(kTopics[random_.Below(std::size(kTopics))]);
    const std::string unique = client->Unique(), tag = "{resp:" + unique + "}";
    const std::pair<const char*, std::string> keys[] = {
        {"string", kTenantPrefix + tag + "s"},   {"list", kTenantPrefix + tag + "l"},
        {"typed", kTenantPrefix + tag + "t"},    {"foreign", "resp:talk:" + tag + "f"},
        {"alone", "resp:talk:" + unique + ":a"}, {"counter", "resp:count:" + unique + ":c"}};
    for (const auto& [rule, key] : keys) at_.bound[rule] = {state_.keys.emplace_back(key)};
    at_.bound["own-keys"] = {kTenantPrefix + tag + "*", "resp:*:" + unique + "[}:]*"};
    const ServerSettings& settings = client->cluster().settings();
    if (settings.idle_timeout != Duration()) at_.bound["timeout"] = {"lfu-decay-time"};
    if (!settings.password.empty()) {
      at_.bound["password"] = {settings.password};
      at_.bound["oversized"] = {"16385"};
      if (topics_.size() > 1 && random_.Below(3) != 0) topics_.push_back("logins");
    }
    std::vector<int>& unused = client->shared().empty_databases;
    if (!unused.empty() &&
        (std::ranges::count(topics_, "databases") > 0 || random_.Below(16) == 1)) {
      database_ = unused.back();
      unused.pop_back();
      at_.bound["database"] = at_.bound["own-database"] = {StrCat(database_)};
    }
  }

  // `ending` names the section of the last requests, and may be null.
  void Run(NodeId node, const char* ending) {
    try {
      Talk(node, ending);
      ReadAndDeleteKeys();
    } catch (const WrongReply& wrong) {
      client_.Report(wrong.oracle, wrong.what + active_->Describe());
    } catch (const Undecided& undecided) {
      client_.tally(kRepliesMatchName).Exempt(undecided.reason, active_->unjudged());
      // A request that changes the node may still arrive.
      if (std::ranges::count(topics_, "node") > 0)
        client_.memory().unsettled_nodes.insert(active_->node());
    }
  }

 private:
  Speaker& Connect(NodeId node, Greeting greeting) {
    state_.nodes[node].is_exclusive =
        node.value() % client_.spec().clients + 1 == client_.number() &&
        !client_.memory().unsettled_nodes.contains(node);
    return speakers_.emplace_back(&client_, &state_, node, greeting);
  }

  // Returns false if the connection has ended.
  bool Say(Speaker& speaker, const Queries& queries, bool may_misbehave = false) {
    active_ = &speaker;
    speaker.Say(queries, may_misbehave ? client_.AnyManner() : client_.GoodManner());
    return !speaker.has_ended();
  }

  // Opens the connections, and lets the models learn their ids. Returns false if that has failed.
  bool Introduce(NodeId node) {
    const bool is_anonymous = random_.Below(4) == 1;
    Speaker& first = Connect(node, is_anonymous ? Greeting::kNone : Greeting::kResp2);
    if (is_anonymous) return true;
    const Query info = {{"CLIENT", "INFO"}};
    if (!Say(first, {info, {{"CLIENT", "TOKEN"}, ":"}})) return false;
    at_.bound["token"] = {StrCat(first.last().integer)};
    if (random_.Below(3) == 0) return true;
    Speaker& second = Connect(random_.Below(3) == 1 ? client_.DrawNode() : node, Greeting::kResp2);
    // An id is valid only in one process, and the node may have been restarted or replaced.
    if (!Say(second, {{{"CLIENT", "LIST", "ID", first.model().Field("id")}, "$"}})) return false;
    const bool meets_first =
        second.last().text.find(" addr=" + first.model().Field("addr") + " ") != std::string::npos;
    return meets_first == (second.node() == node) && Say(second, {info});
  }

  void Talk(NodeId node, const char* ending) {
    if (!Introduce(node)) return;
    for (uint64_t turns = 2 + random_.Below(6); turns > 0 && !client_.shared().stopped; --turns) {
      Speaker& speaker = speakers_[random_.Below(speakers_.size())];
      Queries queries = DrawPipeline(speaker);
      const bool ends = turns == 1 && ending != nullptr, waits = !ends && random_.Below(10) == 1;
      if (ends || waits) Append(ends ? ending : "waits", queries);
      if (!ends) queries.push_back({{"PING"}});  // This reply shows that no other one is left.
      if (!Say(speaker, queries, /*may_misbehave=*/!waits)) return;
    }
    for (Speaker& speaker : speakers_) {
      active_ = &speaker;
      if (speaker.model().must_close()) {
        speaker.AwaitEnd();
      } else if (client_.cluster().settings().idle_timeout != Duration() && speaker.MustBeOpen() &&
                 random_.Below(8) == 1) {
        speaker.StayIdle();
      }
      if (!speaker.has_ended()) Say(speaker, {{{"PING"}}});
    }
  }

  void BindTo(const Speaker& speaker) {
    const std::string place = StrCat(client_.Unique(), "@", speaker.node().value(), ":");
    at_.bound["channels"] = {kTenantPrefix + place};
    at_.bound["foreign-channels"] = {"resp:talk:" + place};
    const std::string sha = model::Sha1Hex(speaker.model().script());
    at_.bound["script"] = {speaker.model().script()};
    at_.bound["sha"] = {sha, absl::AsciiStrToUpper(sha)};
    const Speaker& drawn = speakers_[random_.Below(speakers_.size())];
    const ConnectionModel& target = (drawn.node() == speaker.node() ? drawn : speaker).model();
    for (const char* field : {"id", "addr", "laddr"})
      at_.bound[StrCat("client-", field)] = {target.Field(field, "999999999")};
  }

  Queries DrawPipeline(const Speaker& speaker) {
    BindTo(speaker);
    Queries queries;
    // Most pipelines first leave a state in which nearly every command is refused.
    const ConnectionModel::Session& session = speaker.model().session();
    if (random_.Below(4) != 1) {
      if (session.transaction.is_open) queries.push_back({{"EXEC"}});
      if (session.user.empty())
        queries.push_back({{"AUTH", client_.cluster().settings().password}});
      if (session.protocol != protocol_) queries.push_back({{"HELLO", StrCat(protocol_)}});
      if (session.select_has_failed || session.database != database_)
        queries.push_back({{"SELECT", StrCat(database_)}});
    }
    // A retry may come from any connection, but must not overlap the first attempt.
    queries.insert(queries.end(), retry_.begin(), retry_.end());
    retry_.clear();
    for (uint64_t i = 1 + random_.Below(uint64_t{2} << random_.Below(3)); i > 0; --i) {
      const std::string& topic = topics_[random_.Below(topics_.size())];
      Append(topic == "node" && !state_.nodes[speaker.node()].is_exclusive ? "server" : topic,
             queries);
    }
    return queries;
  }

  void Append(const std::string& topic, Queries& queries) {
    at_.unique = StrCat(++forms_);
    if (topic == "types") return AppendCommandsOfType(queries);
    at_.bound["client-number"] = {
        StrCat(kConversationNames + client_.UniqueValue(client_.operation()) * 1000 + forms_)};
    const CommandForm& form = DrawForm(FormsOf("connection: " + topic), random_);
    Queries drawn = QueriesOf(DrawCommand(form, at_, random_).words);
    for (Query& query : drawn) {
      if (!query.words.empty() && random_.Below(4) == 1) absl::AsciiStrToLower(&query.words[0]);
    }
    queries.insert(queries.end(), drawn.begin(), drawn.end());
    if (form.note != "retried") return;
    retry_ = std::move(drawn);
    retry_[0].words.push_back("AGAIN");
  }

  // Draws from data.grammar, except for the commands that depend on the time or make up key names.
  void AppendCommandsOfType(Queries& queries) {
    for (int i = 0; i < 4; ++i) {
      at_.key = at_.bound["typed"][0];
      at_.other_key = at_.bound[random_.Below(4) == 1 ? "alone" : "foreign"][0];
      const CommandForm& form = DrawForm(FormsOf(SectionOf(type_)), random_);
      Words words = DrawCommand(form, at_, random_).words;
      absl::AsciiStrToLower(&words[0]);
      const reference::CommandView view = {words[0], std::span(words).subspan(1)};
      if (words[0].starts_with("eval") || words[0].starts_with("sort") ||
          !reference::IsKnown(view) || reference::UsesTime(view))
        continue;
      queries.push_back({std::move(words)});
    }
  }

  // These reads show any effect of a request that was refused, discarded or sent after the end.
  void ReadAndDeleteKeys() {
    if (forms_ == 0) return ReleaseDatabase();
    Queries queries;
    for (const int database : std::set{0, database_}) {
      queries.push_back({{"SELECT", StrCat(database)}});
      for (const std::string& key : state_.keys) {
        const bool is_written = state_.written.contains({database, key});
        if (is_written || key == state_.keys[0]) queries.push_back({{"DUMP", key}});
        if (is_written) queries.push_back({{"DEL", key}});
      }
    }
    Say(Connect(client_.DrawNode(), Greeting::kResp2), queries);
    ReleaseDatabase();
  }

  void ReleaseDatabase() {
    const DatabaseModel& keys = state_.databases[database_];
    if (database_ != 0 && keys.IsEmpty() && !keys.has_unknown_writes())
      client_.shared().empty_databases.push_back(database_);
  }

  RespClient& client_;
  RandomStream random_;
  Words topics_;
  const int protocol_ = random_.Below(2) == 0 ? 3 : 2;
  const model::KeyType type_ = static_cast<model::KeyType>(random_.Below(model::kKeyTypes));
  int database_ = 0;  // a database that only this conversation uses, or 0
  ConversationState state_{&client_.cluster()};
  std::deque<Speaker> speakers_;
  Speaker* active_ = nullptr;
  Occurrence at_;
  uint64_t forms_ = 0;  // the number of forms that have been drawn
  Queries retry_;
};

}  // namespace

void RunConversation(RespClient& client, NodeId node) {
  const uint64_t ending = client.Details().Below(6);
  Conversation(&client, {"keys"}, 3)
      .Run(client.Eligible(node), ending < 3   ? nullptr
                                  : ending < 5 ? "endings"
                                               : "garbage");
}

void RunCount(RespClient& client, NodeId node) {
  Conversation(&client, {"counts"}, 0).Run(node, nullptr);
}

void RunLogin(RespClient& client, NodeId node) {
  if (client.Details().Below(2) == 1) return RunFlood(client, node);
  Conversation(&client, {"logins", "keys"}, 2).Run(node, nullptr);
}

void RunGarbage(RespClient& client, NodeId node) {
  Conversation(&client, {"keys", "mistakes"}, 1).Run(node, "garbage");
}

}  // namespace paxosstore::sim::resp
