// Mistakes with the setting single_objects: declarations over existing keys, and outdated files.
#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "sim/store/nodes/mistakes/cases.h"
#include "sim/store/nodes/mistakes/machine_files.h"
#include "sim/store/nodes/operator/node_requests.h"
#include "sim/store/nodes/operator/procedure_steps.h"

namespace paxosstore::sim {
namespace {

constexpr char kDeclared[] = "{ databases: 3 prefixes: \"op:one:\" }", kUndeclared[] = "{ }";
constexpr char kMistyped[] = "{ databases: 4 prefixes: \"op:one:\" }";

// Changes the declarations while it writes keys with their prefix. Each key is written with one
// value, and never again once its deletion has begun, so late writes cannot mislead the oracle.
class Redeclaration {
 public:
  explicit Redeclaration(Mistake& mistake) : mistake_(mistake), cluster_(mistake.cluster()) {}

  // Requests `declarations` in all files while a key prevents them. Then deletes the key, and
  // writes another one at the moment of the change.
  void ChangeTo(const std::string& declarations) {
    InsistOnNewKey();
    const std::vector<CommandWords> named = WriteWithName();
    const bool has_typo =
        declarations == kDeclared && mistake_.desk().Draw("mistyped declaration").Below(2) == 1;
    const NodeId mistyped = has_typo ? mistake_.others().front() : NodeId();
    for (const NodeId node : cluster_.nodes()) {
      EditDeclarations(mistake_, node, node == mistyped ? kMistyped : declarations);
      ReadKeysAt(node);
    }
    mistake_.ExpectLog(mistake_.victim(), "is refused: the key \"op:one:");
    mistake_.Expect([&] { return InfoOf(mistake_.victim())["single_objects_state"] == "refused"; },
                    kMistakeRefusedName, "INFO does not say that the declarations are refused");
    ReadKeysEverywhere();
    if (has_typo) CorrectAwaitedFile(mistyped);
    WriteDuringChange();
    mistake_.desk().Sleep(Milliseconds(300));
    ReadKeysEverywhere();
    mistake_.Expect([&] { return DeleteKeys() && AllHave(declarations); }, kMistakeHarmlessName,
                    "the nodes do not agree on single_objects " + declarations);
    if (!named.empty()) RepeatAfterChange(named);
  }

  // Starts the victim with a file from before the declarations, and perhaps with an empty disk.
  void UseOutdatedFile() {
    InsistOnNewKey();
    const bool loses_disk = mistake_.Choose(3) != 0 && cluster_.ClaimDataLoss();
    mistake_.Reboot(mistake_.victim(), [&](MachineFiles& files) {
      files.config = WithConfigField(files.config, "single_objects", kUndeclared);
      if (loses_disk) files.data.clear();
    });
    mistake_.Expect([&] { return ReadKeysAt(mistake_.victim()); }, kMistakeHarmlessName,
                    "the node does not serve the keys of the declared prefix");
    mistake_.Expect([&] { return UseDatabase(); }, kMistakeHarmlessName,
                    "the node does not serve the declared database");
    mistake_.ExpectWhole();
    ReadKeysEverywhere();
  }

 private:
  std::vector<model::Reply> Send(NodeId node, const std::vector<CommandWords>& commands) {
    return Ask(mistake_.desk(), cluster_.status().AddressOf(node), commands, Milliseconds(500));
  }
  static bool AreAnswers(const std::vector<model::Reply>& replies, size_t count) {
    return replies.size() == count &&
           std::ranges::count(replies, model::Reply::Kind::kError, &model::Reply::kind) == 0;
  }
  bool DoAtAnyNode(const CommandWords& command) {
    return std::ranges::any_of(AnsweringNodes(cluster_),
                               [&](NodeId node) { return AreAnswers(Send(node, {command}), 1); });
  }

  std::map<std::string, std::string> InfoOf(NodeId node) {
    return AskFields(mistake_.desk(), node, {"INFO", "consensus"});
  }

  // Deletes the keys, so that only the file of `node` prevents the change. Expects that the victim
  // reports this, and then corrects the file.
  void CorrectAwaitedFile(NodeId node) {
    const auto is_awaited = [&] {
      DeleteKeys();
      auto info = InfoOf(mistake_.victim());
      return info["single_objects"] == kUndeclared && info["single_objects_state"] == "waiting" &&
             info["single_objects_awaits"] == ToString(node);
    };
    for (int look = 0; look < 2; ++look) {
      // The second look comes after each node has repeated its search for keys.
      if (look > 0) mistake_.desk().Sleep(Milliseconds(1200));
      mistake_.Expect(
          is_awaited, kMistakeRefusedName,
          "the change does not wait for node " + ToString(node) + ", whose file differs");
    }
    mistake_.Reboot(node, [](MachineFiles& files) {
      files.config = WithConfigField(files.config, "single_objects", kDeclared);
    });
  }

  // Returns whether a node has acknowledged the key that is last in `attempted_`.
  bool WriteLastKey() {
    if (!DoAtAnyNode({"SET", attempted_.back(), "v"})) return false;
    acknowledged_.push_back(attempted_.back());
    return true;
  }
  void NameNewKey() { attempted_.push_back("op:one:" + std::to_string(attempted_.size())); }
  // Writes the last key again under CLIENT ONCE. Returns the commands if they were acknowledged.
  std::vector<CommandWords> WriteWithName() {
    const NodeId node = mistake_.victim();
    const std::vector<model::Reply> token = Send(node, {CommandWords{"CLIENT", "TOKEN"}});
    if (!AreAnswers(token, 1)) return {};
    const std::vector<CommandWords> commands = {
        {"CLIENT", "ONCE", std::to_string(cluster_.now().ns), "1",
         std::to_string(token[0].integer)},
        {"SET", attempted_.back(), "v"}};
    return AreAnswers(Send(node, commands), 2) ? commands : std::vector<CommandWords>();
  }

  // The key's new object does not know the request, so it has to refuse it. That relies on clocks.
  void RepeatAfterChange(const std::vector<CommandWords>& named) {
    if (cluster_.status().ClockErrorMax().has_value() &&
        AreAnswers(Send(mistake_.victim(), named), 2))
      mistake_.Fail(kMistakeHarmlessName,
                    "a write with CLIENT ONCE is executed again after the change");
  }

  void InsistOnNewKey() {
    NameNewKey();
    mistake_.Expect([&] { return WriteLastKey(); }, kMistakeHarmlessName,
                    "no node accepts " + attempted_.back());
  }
  // Deletes the keys, which lets the change begin. Then writes a key soon after the change has
  // begun, or at a node that has not learned of its end.
  void WriteDuringChange() {
    RandomStream random = mistake_.desk().Draw("write during a declaration");
    const bool is_early = random.Below(3) == 0;
    // The log lines of an earlier change must not count.
    std::map<NodeId, ptrdiff_t> earlier_lines;
    for (const NodeId node : cluster_.nodes())
      earlier_lines[node] = std::ssize(cluster_.LogOf(node));
    DeleteKeys();
    const auto has_logged = [&](NodeId node) {
      const std::vector<std::string>& log = cluster_.LogOf(node);
      const char* const words = is_early ? "single_objects: changing" : "single_objects: agreed";
      return cluster_.status().IsSettledMember(node) &&
             std::any_of(
                 log.begin() + earlier_lines[node], log.end(),
                 [words](const std::string& line) { return line.find(words) != line.npos; });
    };
    const Instant deadline = cluster_.now() + Seconds(5);
    while (cluster_.now() < deadline && std::ranges::none_of(cluster_.nodes(), has_logged))
      mistake_.desk().Sleep(Milliseconds(1));
    if (is_early) mistake_.desk().Sleep(random.Between({}, Milliseconds(4 << random.Below(7))));
    for (const NodeId node : AnsweringNodes(cluster_)) {
      if (!is_early && has_logged(node)) continue;
      NameNewKey();
      if (AreAnswers(Send(node, {{"SET", attempted_.back(), "v"}}), 1))
        acknowledged_.push_back(attempted_.back());
    }
  }
  bool DeleteKeys() {
    acknowledged_.clear();
    return std::ranges::all_of(attempted_, [&](const std::string& key) {
      return DoAtAnyNode({"DEL", key});
    });
  }

  // Fails the run if `node` misses an acknowledged key. Returns whether it has answered for all.
  bool ReadKeysAt(NodeId node) {
    return cluster_.serving(node) &&
           std::ranges::all_of(acknowledged_, [&](const std::string& key) {
             const std::vector<model::Reply> replies = Send(node, {CommandWords{"GET", key}});
             if (!AreAnswers(replies, 1)) return false;
             if (replies[0].text != "v")
               mistake_.Fail(
                   kMistakeHarmlessName,
                   "node " + ToString(node) + " does not find the acknowledged key " + key);
             return true;
           });
  }
  void ReadKeysEverywhere() {
    for (const NodeId node : AnsweringNodes(cluster_)) ReadKeysAt(node);
  }

  // Runs a transaction on several keys of database 3, which must not see a key of database 0. The
  // transaction leaves no key behind. Returns whether the victim has answered.
  bool UseDatabase() {
    const std::vector<CommandWords> commands = {{"SELECT", "3"},
                                                {"MULTI"},
                                                {"MSET", "op:a", "1", "op:b", "2"},
                                                {"DEL", "op:a", "op:b", attempted_.back()},
                                                {"EXEC"}};
    const std::vector<model::Reply> replies = Send(mistake_.victim(), commands);
    if (!AreAnswers(replies, commands.size())) return false;
    if (replies.back() != model::Reply::Array({model::Reply::Ok(), model::Reply::Integer(2)}))
      mistake_.Fail(kMistakeHarmlessName, "database 3 answers " + ToString(replies.back()));
    return true;
  }

  bool AllHave(const std::string& declarations) {
    return std::ranges::all_of(cluster_.status().settled_members(), [&](NodeId node) {
      auto info = InfoOf(node);
      return info["single_objects"] == declarations && info["single_objects_state"] == "agreed";
    });
  }

  Mistake& mistake_;
  NodeCluster& cluster_;
  std::vector<std::string> attempted_;
  std::vector<std::string> acknowledged_;  // the keys that must exist
};

}  // namespace

void EditDeclarations(Mistake& mistake, NodeId node, const std::string& declarations) {
  Computer& computer = mistake.cluster().computer(node);
  const std::string old = computer.ReadTree(kConfigDirectory)[kConfigFile];
  if (old.empty()) return;
  const std::string text = WithConfigField(old, "single_objects", declarations);
  if (!computer.busy() && !mistake.cluster().status().IsSettledMember(node))
    return computer.WriteTree(kConfigDirectory, {{kConfigFile, text}});
  mistake.Reboot(node, [&](MachineFiles& files) { files.config = text; });
  mistake.desk().WaitUntil([&] { return computer.serves(); }, Milliseconds(300));
}

bool MayDeclare(NodeCluster& cluster) {
  for (const NodeId node : cluster.nodes()) {
    const std::string config = cluster.computer(node).ReadTree(kConfigDirectory)[kConfigFile];
    if (PlaysOldVersion(cluster, node) || config.find("single_objects") != config.npos)
      return false;
  }
  return true;
}

bool UseWrongDeclarations(Mistake& mistake) {
  if (!MayDeclare(mistake.cluster())) return false;
  Redeclaration steps(mistake);
  steps.ChangeTo(kDeclared);
  steps.UseOutdatedFile();
  // In the other runs the declarations stay for the procedures and mistakes that follow.
  if (mistake.Choose(4) != 3) steps.ChangeTo(kUndeclared);
  mistake.ExpectWhole();
  return true;
}

}  // namespace paxosstore::sim
