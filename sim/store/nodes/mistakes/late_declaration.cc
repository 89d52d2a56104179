// A prefix is declared although its keys exist, and `paxosctl move-keys` moves them. The command
// and the nodes crash meanwhile, and a client keeps using the keys.
#include <algorithm>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "absl/strings/match.h"
#include "sim/store/nodes/mistakes/cases.h"
#include "sim/store/nodes/operator/key_batch.h"
#include "sim/store/nodes/operator/node_requests.h"
#include "sim/store/nodes/operator/procedure_steps.h"

namespace paxosstore::sim {
namespace {

constexpr char kLatePrefix[] = "op:late:", kLateDeclared[] = "{ prefixes: \"op:late:\" }";
// The object of this list has exactly the name of the prefix.
constexpr char kLateList[] = "op:{op:late:}list";
constexpr uint32_t kLateKeys = 9;

// Returns the first reply to `command` that is not an error. Use it only for repeatable commands.
std::optional<model::Reply> AskAnyNode(OperatorDesk& desk, const CommandWords& command) {
  for (const NodeId node : AnsweringNodes(desk.cluster())) {
    const auto replies = Ask(desk, desk.cluster().status().AddressOf(node), {command});
    if (!replies.empty() && replies[0].kind != model::Reply::Kind::kError) return replies[0];
  }
  return std::nullopt;
}

// Appends distinct numbers to a list that moves, and checks each read of that list.
struct MovingListClient {
  void Step() {
    const Endpoint address = desk.cluster().status().AddressOf(DrawMember(desk));
    const std::string number = std::to_string(++sent);
    const auto replies =
        Ask(desk, address,
            {{"RPUSH", kLateList, number}, {"LRANGE", kLateList, "0", "-1"}, {"GET", "op:late"}},
            Milliseconds(500));
    if (replies.size() < 3) return;
    if (replies[0].kind == model::Reply::Kind::kInteger) known.insert(number);
    if (replies[1].kind == model::Reply::Kind::kArray) Judge(replies[1]);
    if (absl::StrContains(replies[2].text, "being moved") ||
        absl::StrContains(replies[2].text, "not agreed"))
      desk.cluster().judge().Fail(kMistakeHarmlessName, "a key that does not move is refused");
  }

  void Judge(const model::Reply& list) {
    std::set<std::string> found;
    for (const model::Reply& item : list.items) found.insert(item.text);
    if (found.size() != list.items.size() || !std::ranges::includes(found, known)) {
      desk.cluster().judge().Fail(
          kMistakeHarmlessName,
          "a list that moves has lost or repeated an element: " + ToString(list));
    }
    known = found;
  }

  OperatorDesk& desk;
  std::set<std::string> known = {};  // the elements that were acknowledged or read
  uint32_t sent = 0;
  bool may_continue = true, has_ended = false;
};

class LateDeclaration {
 public:
  explicit LateDeclaration(Mistake& mistake)
      : mistake_(mistake),
        desk_(mistake.desk()),
        cluster_(mistake.cluster()),
        batch_(KeyBatch::Write(desk_, kLateKeys, kLatePrefix)) {}

  void Move() {
    // The key is written only once, because an unanswered attempt could take effect after its
    // deletion.
    const bool is_written = Ask(desk_, cluster_.status().AddressOf(mistake_.victim()),
                                {{"SET", kLatePrefix, "v"}}) == std::vector{model::Reply::Ok()};
    for (const NodeId node : cluster_.nodes()) EditDeclarations(mistake_, node, kLateDeclared);
    const auto client = std::make_shared<MovingListClient>(MovingListClient{desk_});
    desk_.Begin("use moving keys", /*exclusive=*/false, [client] {
      for (; client->may_continue; client->desk.Sleep(Milliseconds(30 + 2 * client->sent)))
        client->Step();
      client->has_ended = true;
    });
    for (uint32_t left = mistake_.Choose(3); left > 0; --left) InterruptMove();
    // The copy of a cancelled move must not bring this key back.
    Require({"DEL", kLatePrefix});
    Insist(desk_, "move keys", [&] {
      return StatusOf(desk_.Run({.arguments = {"move-keys", DrawMemberAddress(desk_)}}));
    });
    client->may_continue = false;
    while (!client->has_ended) desk_.Sleep(Milliseconds(20));
    ExpectAgreed(kLateDeclared);
    if (is_written) ExpectMissing(kLatePrefix);
    client->Judge(Require({"LRANGE", kLateList, "0", "-1"}));
    batch_.Verify(desk_, kMistakeHarmlessName, "after a key move");
  }

  // Deletes the keys and removes the declaration, which would uncover copies in the old objects.
  void Undeclare() {
    CommandWords del = {"DEL", kLatePrefix, kLateList};
    for (uint32_t key = 0; key < kLateKeys; ++key) del.push_back(batch_.NameOf(key));
    Require(del);
    for (const NodeId node : cluster_.nodes()) EditDeclarations(mistake_, node, "{ }");
    ExpectAgreed("{ }");
    // A write that was not acknowledged may take effect at any time.
    for (uint32_t key = 0; key < kLateKeys && batch_.complete(); ++key)
      ExpectMissing(batch_.NameOf(key));
  }

 private:
  model::Reply Require(const CommandWords& command) {
    std::optional<model::Reply> reply;
    mistake_.Expect([&] { return (reply = AskAnyNode(desk_, command)).has_value(); },
                    kMistakeHarmlessName, "no node executes " + command[0] + " " + command[1]);
    return reply.value_or(model::Reply());
  }

  void ExpectMissing(const std::string& key) {
    if (Require({"EXISTS", key}).integer != 0)
      mistake_.Fail(kMistakeHarmlessName, "the deleted key " + key + " is back after a key move");
  }

  void ExpectAgreed(const std::string& declarations) {
    const auto has_agreed = [&](NodeId node) {
      auto info = AskFields(desk_, node, {"INFO", "consensus"});
      return info["single_objects"] == declarations && info["single_objects_state"] == "agreed";
    };
    mistake_.Expect(
        [&] { return std::ranges::all_of(cluster_.status().settled_members(), has_agreed); },
        kMistakeHarmlessName, "the nodes do not agree on single_objects " + declarations);
  }

  // Runs the command with a fault of its machine. Then restarts a node, if possible during the
  // copy.
  void InterruptMove() {
    RandomStream random = desk_.Draw("interrupted key move");
    const NodeId mover = DrawMember(desk_);
    const Endpoint to = cluster_.status().AddressOf(mover);
    const OperatorDesk::Invocation invocation = {
        .arguments = {"move-keys", "[" + to.address + "]:" + std::to_string(to.port)},
        .fault_after = random.Between({}, Milliseconds(1500))};
    desk_.Begin("move keys", /*exclusive=*/false,
                [desk = &desk_, invocation] { desk->Run(invocation); });
    const Instant deadline = cluster_.now() + Seconds(3);
    while (cluster_.now() < deadline && !mistake_.HasLogged(mover, "copies the keys"))
      desk_.Sleep(Milliseconds(4));
    desk_.Sleep(random.Between({}, Milliseconds(2 << random.Below(8))));
    mistake_.Reboot(random.Below(3) != 0 ? mover : DrawMember(desk_), [](MachineFiles&) {});
    desk_.Sleep(Milliseconds(300));
  }

  Mistake& mistake_;
  OperatorDesk& desk_;
  NodeCluster& cluster_;
  const KeyBatch batch_;
};

}  // namespace

bool DeclareLate(Mistake& mistake) {
  if (!MayDeclare(mistake.cluster())) return false;
  LateDeclaration steps(mistake);
  steps.Move();
  if (mistake.Choose(3) != 0) steps.Undeclare();
  mistake.ExpectWhole();
  return true;
}

}  // namespace paxosstore::sim
