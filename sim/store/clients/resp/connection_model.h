// The specification of a connection: which replies a node may give to any sequence of requests. Its
// sources are Redis 7.0, docs/COMMANDS.md, docs/OPERATIONS.md and net/README.md. It shares no code
// with net/server.
//
// The model follows one request after the other, and reads the replies that each must get. A reply
// that depends on no state is given by Query::shape. If that is an error, the request is invalid
// and has no effect.
#ifndef PAXOSSTORE_SIM_STORE_CLIENTS_RESP_CONNECTION_MODEL_H_
#define PAXOSSTORE_SIM_STORE_CLIENTS_RESP_CONNECTION_MODEL_H_

#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/store/clients/cluster_facts.h"
#include "sim/store/clients/resp/database_model.h"
#include "sim/store/clients/resp/frame.h"

namespace paxosstore::sim::resp {

class ConnectionModel;

// The exception for a reply that the model does not allow.
struct WrongReply {
  const char* oracle;
  std::string what;
};

// The state that the connections of one conversation share. Only one of them is active at a time.
struct ConversationState {
  using Name = std::pair<int, std::string>;  // a database, and a key or an object in it
  struct Node {
    // True if no other client flushes the node's scripts or changes its settings.
    bool is_exclusive = false;
    std::optional<bool> has_script = false;  // nullopt if that is not known
    std::map<std::string, std::string> settings;
  };

  const ClusterFacts* cluster = nullptr;
  // The keys that only this conversation uses. None begins with another. They are the only keys of
  // any database other than 0 that the conversation selects.
  Words keys = {};
  std::vector<ConnectionModel*> connections = {};  // Those at one node must reach the same process.
  std::map<NodeId, Node> nodes = {};
  std::map<int, DatabaseModel> databases = {};
  std::set<Name> written = {};  // the keys of all writes that were sent
  // The replies to named requests, by user, client number and object; nullopt for an unknown
  // outcome.
  std::map<std::tuple<std::string, std::string, Name>, std::optional<DatabaseModel::Replies>>
      named = {};
};

class ConnectionModel {
 public:
  // The connection that the model judges. Each function may block, and may throw.
  class Wire {
   public:
    virtual ~Wire() = default;
    virtual Frame Receive() = 0;
    // Ends `command`, which blocks without a timeout. Returns the shape of the reply that is due,
    // or an empty string if it has added an element to `key`, also in the DatabaseModel.
    virtual std::string EndWait(const Words& command, const std::string& key) = 0;
    // Returns true if the node has been a member of a quiet cluster during the conversation.
    virtual bool IsQuiet() const = 0;
    // Returns true if nothing allows the node to have closed the connection unasked.
    virtual bool MustBeOpen() const = 0;

    Instant sent_at;  // the time at which the client began to send the open requests
  };

  // A request as the model sees it.
  struct Request : Query {
    // Returns true if `names`, which spaces separate, has the command or "command|subcommand".
    bool Is(std::string_view names) const;
    // Returns the argument `offset` places after the word `option`, or nullopt.
    std::optional<std::string> After(std::string_view option, size_t offset = 1) const;
    bool is_invalid() const { return shape.starts_with('-'); }

    std::string subcommand = {};  // in lower case, like words[0]
    Words keys = {};
    bool is_data = false;  // True for commands on stored data, such as GET, but not for PING.
  };
  struct Watch {
    size_t number = 0;       // see DatabaseModel::Watch
    bool may_abort = false;  // True if the documents allow EXEC to answer nil because of this key.
  };
  struct Transaction {
    bool is_open = false, has_failed = false, watch_has_failed = false;
    std::vector<Request> queued;
    std::map<ConversationState::Name, Watch> watched;
  };
  // The state that RESET restores.
  struct Session {
    std::string user;  // empty before a login
    int protocol = 2;
    int database = 0;
    bool select_has_failed = false, is_monitor = false, restores = false;
    std::string name, reply_mode = "on";
    // The client number that CLIENT ONCE has given to the next request; empty if it has failed.
    std::optional<std::string> once;
    Transaction transaction;
    // Each subscription, with its kind: "" for a channel, "p" for a pattern, "s" for a shard
    // channel.
    std::set<std::pair<std::string, std::string>> subscriptions;
  };

  // Adds a new RESP2 connection to `state`. Both pointers must outlive the model.
  ConnectionModel(ConversationState* state, Wire* wire, NodeId node, bool is_logged_in);

  // Judges the replies to `query`. Throws WrongReply or Undecided. REQUIRES: !must_close().
  void Follow(const Query& query);
  // Checks that the connection gets exactly the messages that were published to it so far.
  // REQUIRES: all its requests have been followed.
  void CheckMessages();
  // Takes `frame` and returns true if it is a message or a line of MONITOR, and so is no reply.
  bool TakeMessage(const Frame& frame);

  const Session& session() const { return session_; }
  // Returns a lasting field of CLIENT INFO, such as "id" or "addr", or `unknown`.
  std::string Field(const std::string& name, const std::string& unknown = "") const;
  bool must_close() const { return must_close_; }
  // Returns the script that the conversation uses at this node. It calls the command in its ARGV.
  std::string script() const;

 private:
  using Name = ConversationState::Name;
  using Reply = model::Reply;

  [[noreturn]] void Fail(const std::string& expected) const;
  void Require(bool holds, const std::string& expected) const;
  void Expect(const std::string& shape) const { Require(HasShape(seen_, shape), shape); }
  void Expect(const Reply& reply) const;
  void Read();
  bool WasRefused(const std::set<Name>& objects = {}) const;

  Request Parse(const Query& query) const;
  bool IsQueued(const Request& request) const;
  bool IsPermitted(const Request& request) const;
  Words DueErrors(const Request& request) const;
  void Reject(const Request& request, Words errors);
  void Answer(Request request);
  void Execute(const Request& request);

  void ResolveScript(Request& request);
  std::set<Name> ObjectsOf(const Request& request) const;
  void RunData(const Request& request);
  bool Commit(const std::vector<Request>& requests, const DatabaseModel::Replies* seen,
              const std::optional<std::string>& once);
  void NoteWrite(const Words& words, const Words& keys);
  void RunWatch(const Request& request);
  Words ErrorsOfExec(const Transaction& transaction, const std::optional<std::string>& once) const;
  void RunExec(const Request& request);
  void RunFlush(const Request& request);
  void RunHashScan(const Request& request);
  void RunListing(const Request& request);

  bool LogIn(const std::string& user, const std::string& password);
  void RunAuth(const Request& request);
  void RunHello(const Request& request);
  void RunReset(const Request& request);
  void RunSessionCommand(const Request& request);
  bool IsSelectedBy(const Request& request) const;
  void RunClientList(const Request& request);
  void RunClientKill(const Request& request);

  std::vector<ConnectionModel*> Neighbours() const;
  bool IsSureOf(const ConnectionModel* other) const {
    return other == this || other->wire_->MustBeOpen();
  }
  void RunSubscription(const Request& request);
  void RunPublish(const Request& request);
  void RunPubsub(const Request& request);

  void RunScript(const Request& request);
  void RunConfig(const Request& request);
  void RunNodeQuestion(const Request& request);

  const ServerSettings& settings() const { return state_->cluster->settings(); }
  DatabaseModel& database() const { return state_->databases[session_.database]; }

  ConversationState* const state_;
  Wire* const wire_;
  const NodeId node_;
  Session session_;
  std::map<std::string, std::string> fields_ = {{"lib-name", ""}, {"lib-ver", ""}};
  bool must_close_ = false;
  // The messages and the ends of MONITOR's lines that are due, and those that have arrived.
  std::multiset<std::string> due_messages_, messages_, due_lines_, lines_;
  bool may_get_lines_ = false;

  Frame frame_;             // the last reply
  Reply seen_;              // the reply that is being judged, which may be an item of that to EXEC
  bool is_silent_ = false;  // True if CLIENT REPLY suppresses that reply.
};

}  // namespace paxosstore::sim::resp

#endif  // PAXOSSTORE_SIM_STORE_CLIENTS_RESP_CONNECTION_MODEL_H_
