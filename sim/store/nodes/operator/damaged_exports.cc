#include "sim/store/nodes/operator/damaged_exports.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_replace.h"
#include "core/base/crc32c.h"
#include "core/base/threshold.h"
#include "sim/store/nodes/operator/application.h"
#include "sim/store/nodes/operator/data_folders.h"
#include "sim/store/nodes/operator/procedure_steps.h"
#include "sim/store/nodes/operator/slot_holders.h"

namespace paxosstore::sim {
namespace {

Tally& TallyOfExports(NodeCluster& cluster) {
  return cluster.tally(kCopiesAreCompleteName + std::string(": exports"));
}

// Returns the log segments among `files` that contain `text`, each with its last offset.
std::map<std::string, size_t> FindInLogs(const FileTree& files, const std::string& text) {
  std::map<std::string, size_t> places;
  for (const auto& [path, contents] : files) {
    if (absl::StrContains(path, "/log-") && absl::StrContains(contents, text))
      places[path] = contents.rfind(text);
  }
  return places;
}

// Gives the contents of a file OWNER another bootstrap id. Returns false if it has no final one.
bool ChangeBootstrapId(std::string* owner) {
  const size_t line = owner->find("\nfounding ");
  if (line == std::string::npos) return false;
  char& digit = (*owner)[owner->find(' ', line) + 1];
  digit = digit == '1' ? '2' : '1';
  owner->resize(owner->rfind("checksum "));
  absl::StrAppendFormat(owner, "checksum %08x\n", Crc32c(*owner));
  return true;
}

class ExportTrial {
 public:
  ExportTrial(OperatorDesk& desk, SlotHolders::Groups groups)
      : desk_(desk), groups_(std::move(groups)) {}

  // Returns false if the outcome of a write is not known.
  bool Write(StoreClient& client) {
    // Fault injection searches the files for a whole value, so it must not be in chunks.
    const bool pads_strings = !TallyOfExports(cluster_).ExemptIf(
        IS_LOWERED(kFirstChunkBits), "padded strings would be stored in chunks");
    if (client.Do({"SET", kString, kStringValue}).value_or(model::Reply::Null()) !=
        model::Reply::Ok())
      return false;
    for (int round = 0; round < kRounds; ++round) {
      if (round == kRounds / 2) old_ = CopyFolders();
      // The engines get time to store the elements, after which the log does not keep them.
      if (round % 3 == 2) desk_.Sleep(random_.Between({}, Milliseconds(600)));
      for (size_t object = 0; object < std::size(kObjects); ++object) {
        const absl::StatusOr<model::Reply> reply =
            client.DoAll(NextWrites(object, round, /*pads=*/object != kTag || pads_strings));
        if (!reply.ok() || reply->items.empty() ||
            std::ranges::count(reply->items, model::Reply::Kind::kError, &model::Reply::kind) > 0)
          return false;
      }
    }
    new_ = CopyFolders();
    return true;
  }

  // Exports intact directories of random nodes, and old copies of some of them.
  void ExportSubset() {
    Folders folders;
    std::set<NodeId> nodes;
    const NodeId certain = DrawMember(desk_);
    for (const auto& [node, files] : new_) {
      if (node != certain && random_.Below(2) == 0) continue;
      nodes.insert(node);
      folders.push_back(files);
      if (random_.Below(2) == 0) folders.push_back(old_.at(node));
    }
    bool has_majority = true, has_all_slots = true;
    for (const auto& [group, slots] : groups_) {
      has_majority &= 2 * CountAmong(group, nodes) > group.size();
      has_all_slots &= CountAmong(group, nodes) > 0;
    }
    const bool allows_minority = random_.Below(3) == 0;
    // The directory of a node that has lost its logs, or all files of its shards, does not count.
    const char* const lost = random_.Below(2) == 0 ? "/log-" : "/";
    for (const auto& [node, files] : new_) {
      if (allows_minority || nodes.contains(node) || random_.Below(2) == 0) continue;
      std::erase_if(folders.emplace_back(files), [&](const auto& file) {
        return absl::StrContains(file.first, lost) && !file.first.ends_with('/');
      });
    }
    Export(folders, allows_minority, "the directories of some nodes");
    Require((outcome_.code != 2) == (allows_minority ? has_all_slots : has_majority),
            "has a wrong exit code");
    if (has_majority) return JudgeElements({});
    // Even a minority must yield the last writes for which it has voted.
    for (const Element& element : std::span(elements_).last(std::size(kObjects))) {
      const bool is_logged = std::ranges::any_of(
          nodes, [&](NodeId node) { return !FindInLogs(new_.at(node), element.value).empty(); });
      Require(outcome_.code == 2 || !is_logged || absl::StrContains(outcome_.output, element.value),
              "lacks " + element.value);
    }
  }

  // Exports a directory together with each kind of directory that cannot belong with it.
  void ExportWithWrongFolders() {
    const FileTree& right = new_.at(DrawMember(desk_));
    const auto refuse = [&](FileTree wrong, const std::string& flaw) {
      // Without zones, one node has all slots.
      Folders folders = groups_.size() == 1 ? Folders{right} : AllOf(new_);
      folders.push_back(std::move(wrong));
      Export(folders, /*allows_minority=*/true, "directories of which one has " + flaw);
      Require(outcome_.code == 2, "is not refused");
    };
    const std::pair<std::string, std::string> edits[] = {{"cluster '", "cluster 'other"},
                                                         {", shards ", " 99, shards "},
                                                         {"shards ", "shards 1"},
                                                         {"format ", "format 9"}};
    FileTree other = right;
    absl::StrReplaceAll(std::vector{edits[random_.Below(std::size(edits))]}, &other["IDENTITY"]);
    refuse(other, other["IDENTITY"]);
    refuse(random_.Below(2) == 0 ? FileTree() : FileTree{{"notes", ""}}, "no data");
    other = right;
    const uint32_t shards = cluster_.world().shards;
    if (ChangeBootstrapId(&other[absl::StrCat("shard-", random_.Below(shards), "/OWNER")]))
      refuse(other, "another bootstrap id");
    other = right;
    other.erase("IDENTITY");
    if (random_.Below(2) == 0) {
      other[absl::StrCat("shard-", shards, "/notes")] = "";
      return refuse(other, "no IDENTITY and a further shard");
    }
    Folders folders = AllOf(new_);
    folders.push_back(std::move(other));
    Export(folders, /*allows_minority=*/true, "directories of which one has no IDENTITY");
    Require(outcome_.code == 1, "has a wrong exit code");
    JudgeElements({});
  }

  // Exports all directories, after damage to the only log entry of a string in each of them.
  void ExportWithLostString() {
    Folders folders;
    bool may_be_at_tail = false;
    for (const auto& [node, files] : new_) {
      // Compaction may have moved the entry to the end of the log, where damage is not detected.
      const auto places = FindInLogs(files, kStringValue);
      may_be_at_tail |= places.empty() || places != FindInLogs(old_.at(node), kStringValue);
      for (auto& file : folders.emplace_back(files))
        absl::StrReplaceAll({{kStringValue, "<rotten:string>"}}, &file.second);
    }
    Export(folders, /*allows_minority=*/true, "directories with a damaged string",
           /*recovers=*/random_.Below(2) == 0);
    Require(outcome_.code == 1 || (outcome_.code == 0 && may_be_at_tail), "has a wrong exit code");
    Require(!absl::StrContains(outcome_.output, "<rotten"), "has a damaged value");
  }

  // Exports all directories, after the same damage to each of them or to all but a majority.
  void ExportDamaged() {
    const Element& victim = elements_[random_.Below(elements_.size())];
    const bool loses_engines = random_.Below(2) == 0, hits_log = random_.Below(3) != 0;
    const bool hits_all = new_.size() < 3 || random_.Below(4) != 0, has_old = random_.Below(2) == 0;
    Folders folders = AllOf(new_);
    for (FileTree& files : std::span(folders).first(hits_all ? folders.size() : 1)) {
      if (loses_engines) std::erase_if(files, IsFileOfEngine);
      for (auto& file : files) {
        if (hits_log || IsFileOfEngine(file))
          absl::StrReplaceAll({{victim.value, "<rotten" + victim.value.substr(7)}}, &file.second);
      }
    }
    if (has_old) std::ranges::move(AllOf(old_), std::back_inserter(folders));
    Export(folders, /*allows_minority=*/true,
           absl::StrCat(hits_all ? "directories" : "one directory", " with damage at ",
                        victim.value, hits_log ? " in the log" : "",
                        loses_engines ? ", without engines" : "", has_old ? ", and old ones" : ""),
           /*recovers=*/random_.Below(5) == 0);
    Require(outcome_.code != 2, "fails");
    Require(!absl::StrContains(outcome_.output, "<rotten"), "has a damaged value");
    JudgeElements({.has_damaged_logs = hits_all && hits_log,
                   .has_damaged_tail = hits_all && hits_log && victim.added >= kRounds - 2,
                   .has_damaged_engines = hits_all,
                   .has_no_engines = loses_engines,
                   .has_old = has_old});
  }

 private:
  using Folders = std::vector<FileTree>;
  static constexpr int kRounds = 8;
  static constexpr size_t kHash = 0, kList = 1, kTag = 2;
  static constexpr const char* kObjects[] = {"op:export:hash", "op:export:list", "op:export:tag"};
  static constexpr char kExpiryMs[] = "4000000012345";  // the expiry time of the hash
  // This key has the slot of the hash, so the writes of the hash follow it in the same logs.
  static constexpr char kString[] = "op:export:string:7179", kStringValue[] = "<export:string>";

  struct Element {
    size_t object;
    std::string name, value;       // Padding follows the value in the store.
    int added, removed = kRounds;  // the rounds; kRounds if the element stays
  };
  struct Sources {
    bool has_damaged_logs = false;
    bool has_damaged_tail = false;  // Damage at the end of a log looks like an unfinished write.
    bool has_damaged_engines = false, has_no_engines = false;
    bool has_old = false;  // whether intact old copies are among them
  };

  // Returns commands that add an element, and sometimes remove the oldest one.
  std::vector<StoreClient::Words> NextWrites(size_t object, int round, bool pads) {
    const std::string key = kObjects[object];
    const std::string name = absl::StrCat("{", key, "}", random_.Below(10), round);
    std::string value = absl::StrCat("<export:", object, ":", round, ">");
    elements_.push_back({object, name, value, round});
    if (pads) value.append(random_.Below(200), '.');
    Element& oldest = *std::ranges::find_if(elements_, [&](const Element& one) {
      return one.object == object && one.removed == kRounds;
    });
    std::vector<StoreClient::Words> commands = {{"SET", name, value}, {"DEL", oldest.name}};
    if (object == kHash) commands = {{"HSET", key, name, value}, {"HDEL", key, oldest.name}};
    if (object == kList) commands = {{"RPUSH", key, value}, {"LTRIM", key, "1", "-1"}};
    if (round == 0 && object == kHash) return {commands[0], {"PEXPIREAT", key, kExpiryMs}};
    if (round < 2 || random_.Below(3) != 0) return {commands[0]};
    oldest.removed = round;
    return commands;
  }

  std::map<NodeId, FileTree> CopyFolders() {
    std::map<NodeId, FileTree> folders;
    for (const NodeId node : cluster_.status().settled_members())
      folders[node] = cluster_.computer(node).ReadTree(kDataDirectory);
    return folders;
  }

  static Folders AllOf(const std::map<NodeId, FileTree>& by_node) {
    Folders folders;
    for (const auto& [node, files] : by_node) folders.push_back(files);
    return folders;
  }

  // Runs `export` on `folders` in a random order. If `recovers` is true, runs `recover` on them
  // instead, and takes the keys from an export of the new cluster.
  void Export(Folders& folders, bool allows_minority, std::string occasion, bool recovers = false) {
    OperatorDesk::Invocation invocation{{"export"}};
    if (allows_minority) invocation.arguments.emplace_back("--allow-minority");
    if (recovers)
      invocation.arguments = {"recover", "--nodes",       "1",    "--cluster", "new",
                              "--to",    WorkPath("new"), "--yes"};
    for (size_t i = 0; i < folders.size(); ++i) {
      std::swap(folders[i], folders[i + random_.Below(folders.size() - i)]);
      invocation.arguments.push_back(WorkPath(std::to_string(i)));
      for (auto& [path, contents] : folders[i])
        invocation.files[absl::StrCat(i, "/", path)] = std::move(contents);
    }
    outcome_ = desk_.Run(invocation);
    occasion_ = std::move(occasion);
    TallyOfExports(cluster_).Judged();
    if (!recovers) return;
    occasion_ = "what `recover` makes of " + occasion_;
    std::erase_if(outcome_.files, [](const auto& file) { return !file.first.starts_with("new/"); });
    OperatorDesk::Outcome exported =
        desk_.Run({{"export", WorkPath("new/node-1")}, std::move(outcome_.files)});
    outcome_.errors += std::exchange(outcome_.output, std::move(exported.output));
    Require(exported.code == 0, "ends with " + Describe(exported));
  }

  void Require(bool holds, const std::string& otherwise) {
    if (holds) return;
    cluster_.judge().Fail(kCopiesAreCompleteName,
                          "`export` of " + occasion_ + " " + otherwise + ": " +
                              Describe(ProcessEnd{outcome_.code, "", outcome_.errors}));
  }

  void JudgeElements(const Sources& sources) {
    for (size_t object = 0; object < std::size(kObjects); ++object) {
      const std::string key = kObjects[object];
      const bool is_reported = absl::StrContains(outcome_.errors, key + ": no copy is complete");
      Require(!is_reported || outcome_.code == 1, "has a wrong exit code");
      // Old directories are complete as of their time, so they hide that newer logs have lost data.
      const bool is_exact = sources.has_damaged_logs ? outcome_.code == 0 && !sources.has_old &&
                                                           !sources.has_damaged_tail
                                                     : !is_reported;
      Require(is_exact || sources.has_damaged_engines, "reports losses of " + key);
      int found = 0, live = 0;
      for (const Element& element : elements_) {
        if (element.object != object) continue;
        const bool is_found = absl::StrContains(outcome_.output, element.value);
        const bool is_live = element.removed == kRounds;
        const int changed = is_live ? element.added : element.removed;
        // The old directories may hold their last write as a vote, which may not delete anything.
        const int old_rounds = is_live ? kRounds / 2 : kRounds / 2 - 1;
        const bool is_recorded = (sources.has_old && changed < old_rounds) ||
                                 (changed == kRounds - 1 && !sources.has_damaged_tail);
        // A damaged engine may have lost a deletion, but a list knows where it ends.
        const bool has_survived = is_exact ||
                                  (is_recorded && (is_live || sources.has_no_engines)) ||
                                  (object == kList && !is_live && !sources.has_damaged_logs);
        Require(!has_survived || is_found == is_live,
                (is_live ? "lacks " : "has the deleted ") + element.value);
        found += is_found;
        live += is_live;
      }
      Require(object != kHash || found == 0 || absl::StrContains(outcome_.output, kExpiryMs),
              "lacks the expiry time of " + key);
      if (sources.has_damaged_logs || (object == kTag && found >= live)) continue;
      const std::string loss =
          object == kTag ? absl::StrCat(key, ": at least ", live - found, " keys")
                         : absl::StrCat(key, " has ", found, " elements instead of ", live);
      Require(absl::StrContains(outcome_.errors, loss) == (found != live),
              "is wrong about '" + loss + "'");
    }
  }

  OperatorDesk& desk_;
  NodeCluster& cluster_ = desk_.cluster();
  const SlotHolders::Groups groups_;
  RandomStream random_ = desk_.Draw("operator's damaged exports");
  std::vector<Element> elements_;
  // These are copies of the data directories, taken after half of the writes and after all of them.
  std::map<NodeId, FileTree> old_, new_;
  OperatorDesk::Outcome outcome_;  // the outcome of the last export
  std::string occasion_;           // a description of its directories
};

}  // namespace

void ExportDamagedFolders(OperatorDesk& desk) {
  NodeCluster& cluster = desk.cluster();
  const std::set<NodeId>& members = cluster.status().settled_members();
  // The trial has to know all damage, and copying the files of many nodes takes long.
  const auto is_damaged = [&](NodeId node) {
    return cluster.computer(node).disk_model().damaged();
  };
  Tally& tally = TallyOfExports(cluster);
  if (members.size() > 6) return tally.Exempt("the cluster has too many directories");
  if (std::ranges::any_of(members, is_damaged)) return tally.Exempt("a disk has unknown damage");
  const std::optional<SlotHolders> holders = AskSettledSlotHolders(desk);
  if (!holders.has_value()) return tally.Exempt("a change of the members is unfinished");
  ExportTrial trial(desk, holders->GroupsOfFirstShard());
  WithClientOptions(desk, [&](System& system, const StoreClientOptions& options) {
    if (StoreClient client(system, options); !trial.Write(client))
      return tally.Exempt("the outcome of a write is unknown");
    for (int exports = 0; exports < 2; ++exports) trial.ExportSubset();
    trial.ExportWithWrongFolders();
    trial.ExportWithLostString();
    for (int exports = 0; exports < 5; ++exports) trial.ExportDamaged();
  });
}

}  // namespace paxosstore::sim
