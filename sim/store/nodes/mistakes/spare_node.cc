#include "sim/store/nodes/mistakes/spare_node.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_replace.h"
#include "absl/strings/str_split.h"
#include "net/node/config.pb.h"
#include "sim/store/nodes/mistakes/declared_keys.h"
#include "sim/store/nodes/mistakes/setting_ranges.h"
#include "sim/store/nodes/mistakes/setups.h"
#include "sim/store/nodes/mistakes/strangers.h"
#include "sim/store/nodes/no_secrets.h"
#include "sim/store/oracles/promise.h"

namespace paxosstore::sim {
namespace {

ORACLE_PROMISE(
    kSetupsAreCheckedName, "setups are checked",
    "paxosstored accepts each valid configuration and data directory, makes that directory "
    "private, and refuses any other with the cause and the documented exit code.");

// A node on a new and healthy disk logs none of these.
constexpr const char* kReportsOfTrouble[] = {"is full",
                                             "free space again",
                                             "no room for",
                                             "is too slow",
                                             "has caught up",
                                             "damaged file",
                                             "missing or stale",
                                             "has lost data",
                                             "missing or empty",
                                             "other users may",
                                             "cannot upgrade",
                                             "tries again",
                                             "waiting to be added"};

using SchemaField = google::protobuf::FieldDescriptor;
using SettingPath = std::vector<const SchemaField*>;

// Adds the settings of `message` that cannot have every value of their type.
void AddLimitedSettings(const google::protobuf::Descriptor& message, SettingPath path,
                        std::vector<SettingPath>& all) {
  constexpr std::string_view kFreeTexts[] = {"cluster", "data_dir", "host",  "zone",
                                             "listen",  "name",     "prefix"};
  path.emplace_back();
  for (int i = 0; i < message.field_count(); ++i) {
    const SchemaField* const field = path.back() = message.field(i);
    if (field->message_type() != nullptr) {
      AddLimitedSettings(*field->message_type(), path, all);
    } else if (!field->is_repeated() && field->type() != SchemaField::TYPE_BOOL &&
               std::ranges::count(kFreeTexts, field->name()) == 0 &&
               !field->name().ends_with("_file") && field->name() != "resident_objects_max") {
      all.push_back(path);
    }
  }
}

// Returns the contents of the file IDENTITY up to the number of the format. All versions must write
// the same text.
std::string IdentityOfSetup(const NodeSetup& setup) {
  const size_t count = setup.members.size();
  std::string text =
      absl::StrCat("node 1 of cluster 'spare'", count > 5 ? ", groups '1'" : "", ", members");
  for (size_t i = 0; i < count; ++i)
    absl::StrAppend(&text, count > 5 && (i == count / 3 || i == count / 3 * 2) ? " / " : " ",
                    setup.members[i]);
  return absl::StrCat(text, ", shards ", setup.shards, ", format ");
}

class SpareNode {
 public:
  explicit SpareNode(OperatorDesk* desk) : desk_(*desk), cluster_(desk->cluster()) {
    desk_.Act([this] {
      machine_ = &cluster_.AddComputer("spare");
      cluster_.addresses().SetName(kLoopbackHost, {"127.0.1.1"});
      // The first address of this name refuses connections, or is silent.
      cluster_.addresses().SetName(kThirdHost,
                                   {random_.Below(4) == 3 ? "10.255.255.1" : "127.0.0.1",
                                    cluster_.addresses().AddressOf(desk_.machine())});
    });
  }

  void CheckVariant() {
    setup_ = DrawSetup(random_);
    VarySetup(random_, &setup_);
    Check();
  }

  // Gives a random setting an impossible value, and then the bounds that the error message names.
  void CheckRange() {
    std::vector<SettingPath> all;
    AddLimitedSettings(*config::Config::descriptor(), {}, all);
    const SettingPath& path = all[random_.Below(all.size())];
    const bool is_text = path.back()->type() == SchemaField::TYPE_STRING;
    const std::string& part = path.front()->name();
    const auto check = [&](const std::string& value, bool is_valid) {
      setup_ = DrawSetup(random_);
      std::string text, name = part;
      for (size_t i = 1; i < path.size(); ++i) {
        text += "{\n" + path[i]->name();
        name += (path[i - 1]->is_repeated() ? "[0]." : ".") + path[i]->name();
      }
      setup_.parts[part] =
          text + (is_text ? ": '" + value + "'" : ": " + value) + std::string(path.size() - 1, '}');
      if (!is_valid)
        setup_.cause = absl::StrCat(kConfigPath, ":", setup_.LastLineOf(part), ":1: ", name, ": ");
      return Check();
    };
    const char* const huge = !is_text ? "4000000000" : random_.Below(2) == 0 ? "999h" : "9999GiB";
    const std::vector<std::string> words =
        absl::StrSplit(check(huge, false), absl::ByAnyChar(" \n"));
    const auto between = std::ranges::find(words, "between");
    // The valid ids, ports and numbers of shards depend on each other.
    if (words.end() - between < 4 || path.size() == 1 || part == "nodes") return;
    check(between[random_.Below(2) == 0 ? 1 : 3], true);
    if (!is_text) check(absl::StrCat(std::stoull(between[3]) + 1), false);
    if (between[1] != "0") check("0", false);
  }

  void CheckAllSettings() {
    const std::string flaw = FindMisreadSetting(desk_.system(), random_);
    cluster_.tally(kSetupsAreCheckedName).Judged();
    if (!flaw.empty()) cluster_.judge().Fail(kSetupsAreCheckedName, flaw);
  }

  // Sets a node up with what --settings and --new-secret produce.
  void CheckGeneratedFiles() {
    const std::string path = absl::StrCat(kConfigDirectory, "/", kSecretFile);
    setup_ = DrawSetup(random_);
    for (const char* part : {"shards", "resp", "peers", kSecretFile}) setup_.parts.erase(part);
    Start({"--settings"});
    const std::string defaults = Finish(0).output;
    for (const char* line : {"shards: 1", "fan_out: true", "level: \"info\"",
                             "resident_objects_max: ", "resident_max: "})
      Require(absl::StrContains(defaults, line), absl::StrCat("--settings lacks ", line));
    setup_.parts["self"] += "\n" + defaults;
    constexpr IoCall kCalls[] = {IoCall::kWrite, IoCall::kSync, IoCall::kSyncDirectory};
    failing_call_ = {kCalls[random_.Below(std::size(kCalls))], 1};
    Start({"--new-secret", path});
    desk_.WaitUntil([this] { return run_->end.has_value(); }, kEndsWithin);
    Require(!machine_->ReadTree(kConfigDirectory).contains(kSecretFile),
            "--new-secret leaves its file after an error");
    Finish(1);
    Start({"--new-secret", path});
    Finish(0);
    setup_.parts[kSecretFile] = machine_->ReadTree(kConfigDirectory)[kSecretFile];
    Require(std::set(setup_.parts[kSecretFile].begin(), setup_.parts[kSecretFile].end()).size() > 4,
            "--new-secret leaves no random key");
    Check();
    setup_.cause = "cannot be created";
    Start({"--new-secret", path});
    Finish(1);
  }

  void StartOnWrongDirectory() {
    setup_ = DrawSetup(random_);
    const std::string identity = IdentityOfSetup(setup_), valid = identity + "12\n";
    std::vector<std::pair<const char*, FileTree>> cases = {
        {"no file IDENTITY", {{"shard-0/", ""}}},
        {"oldest supported", {{"IDENTITY", identity + "11\n"}}},
        {"oldest supported", {{"IDENTITY", identity.substr(0, identity.rfind(','))}}},
        {"newest supported", {{"IDENTITY", identity + "999\n"}}},
        {"several sets",
         {{"IDENTITY",
           "node 1 of cluster 'spare', groups '2', members 1 / 2 / 3, shards 1, format 12"}}},
        {"is damaged", {{"IDENTITY", valid.substr(0, random_.Below(identity.rfind(',')))}}},
        {"IDENTITY: ",
         {{"IDENTITY", std::string(valid).replace(random_.Below(valid.size()), 1, "?")}}}};
    if (setup_.members.size() == 1) {
      FileTree lost = {{"IDENTITY", valid}, {"STARTED", ""}};
      cases.emplace_back("is missing or empty", lost);
      lost["shard-0/"] = lost["shard-0/lost+found/"] = "";
      cases.emplace_back("is missing or empty", lost);
    }
    const auto& [cause, data] = cases[random_.Below(cases.size())];
    setup_.cause = cause;
    StartOn(data);
    Finish(1);
    Require(machine_->ReadTree(kDataDirectory) == data, "a refused data directory is changed");
  }

  // Fails one of the calls without which a node must not start.
  void StartWithFailingCall() {
    setup_ = DrawSetup(random_);
    setup_.cause = "cannot start";
    FileTree data;
    const std::pair<IoCall, uint64_t> needed_calls[] = {
        {IoCall::kSyncDirectory, 2}, {IoCall::kListen, setup_.shards + 2},
        {IoCall::kSyncDirectory, 4}, {IoCall::kWrite, 1},
        {IoCall::kSync, 1},          {IoCall::kRename, 1}};
    const uint64_t choice = random_.Below(std::size(needed_calls));
    if (choice == 0) data["IDENTITY"] = IdentityOfSetup(setup_) + "12\n";
    const auto [call, count] = needed_calls[choice];
    failing_call_ = {call, 1 + random_.Below(count)};
    StartOn(data);
    Finish(1);
  }

  // Starts a node on a new data directory, or on one that all users can read, and lets strangers
  // connect to it.
  void Serve() {
    setup_ = DrawSetup(random_);
    FileTree data;
    if (random_.Below(3) != 0) {
      data["IDENTITY"] = IdentityOfSetup(setup_) + "12\n";
      for (const char* name :
           {"shard-0/OWNER", "STARTED.new", "SINGLE_OBJECTS", "lost+found/", "foreign"}) {
        if (random_.Below(2) == 1) data[name] = "";
      }
    }
    StartOn(data);
    desk_.WaitUntil([this] { return run_->listens || !machine_->busy(); }, kEndsWithin);
    if (machine_->busy()) VisitAsStrangers(desk_, *machine_, setup_, random_);
    Require(desk_.WaitUntil([this] { return machine_->serves(); }, kEndsWithin),
            "the node does not begin to serve");
    const bool is_idle = !data.contains("SINGLE_OBJECTS");
    for (int wait = 0; setup_.members.size() == 1 && wait <= 50; ++wait) {
      if (absl::StrContains(machine_->ReadTree(kDataDirectory)["shard-0/OWNER"], "founding")) break;
      Require(wait < 50, "a single node records no bootstrap id");
      desk_.Sleep(Milliseconds(100));
    }
    desk_.Act([this] {
      machine_->Send(Signal::kHangup);
      machine_->Send(random_.Below(2) == 0 ? Signal::kTerminate : Signal::kInterrupt);
    });
    const std::string log = Finish(0).errors;
    Require(!absl::StrContains(log, '\a'), "the node logs a stranger's control characters");
    Require(!is_idle || absl::StrContains(log, " stopped\n"), "an idle node does not stop cleanly");
    for (const char* words : kReportsOfTrouble)
      Require(!absl::StrContains(log, words), absl::StrCat("the node logs without cause: ", words));
    FileTree left = machine_->ReadTree(kDataDirectory);
    Require(left["IDENTITY"].starts_with(IdentityOfSetup(setup_)) && left.contains("STARTED"),
            "IDENTITY or STARTED is wrong: " + left["IDENTITY"]);
    const std::string open = machine_->ReadTree("/permissions")["public"];
    const std::string shared = absl::StrCat(kDataDirectory, "\n", kDataDirectory, "/foreign\n");
    Require(open == (data.contains("foreign") ? shared : ""), "all users can read: " + open);
  }

  // Restarts a single node a few times, with its data and with other declarations.
  void Redeclare() {
    setup_ = DrawSetup(random_);
    for (const char* part : {"tls", "initial_members"}) setup_.parts.erase(part);
    setup_.parts["nodes"] = absl::StrCat("{ id: 1 host: '127.0.0.1' peer_port: ", kPeerPort,
                                         " resp_port: ", kClientPort, " }");
    setup_.parts["engines"] = "{ bitcask { segment_size: '16KiB' } }";
    DeclaredKeys keys(&desk_, {cluster_.addresses().AddressOf(machine_->id()), kClientPort});
    constexpr int kStarts = 4;
    for (int start = 1; start <= kStarts; ++start) {
      setup_.parts["single_objects"] = keys.DrawDeclarations(random_);
      StartOn(start == 1 ? FileTree() : machine_->ReadTree(kDataDirectory));
      desk_.WaitUntil([this] { return machine_->serves() || !machine_->busy(); }, kEndsWithin);
      const std::string flaw = keys.AwaitDecision();
      Require(flaw.empty(), flaw);
      const bool has_failed = start < kStarts && !keys.ChangeKeys(random_);
      desk_.Act([this] { cluster_.Crash(machine_->id()); });
      if (cluster_.tally(kSetupsAreCheckedName).ExemptIf(has_failed, "a write has failed")) return;
    }
  }

 private:
  static constexpr Duration kEndsWithin = Seconds(20);

  // The process shares this state, because it may outlive the SpareNode in a failed run.
  struct RunState {
    bool listens = false;
    std::optional<ProcessEnd> end;
  };

  // Installs `setup_` and the data directory `data`, which all users can read, and starts
  // paxosstored.
  void Start(std::vector<std::string> arguments, const FileTree& data = {}) {
    run_ = std::make_shared<RunState>();
    std::set<std::string> open;
    if (!setup_.public_file.empty()) open = {kConfigDirectory + ("/" + setup_.public_file + "\n")};
    for (const auto& [name, contents] : data) {
      const std::string path = absl::StrCat(kDataDirectory, "/", name);
      if (!name.ends_with('/')) open.insert({path + "\n", path.substr(0, path.rfind('/')) + "\n"});
    }
    const auto program = [&programs = cluster_.programs()](System& system, const auto& words) {
      return programs.paxosstored(system, words, nullptr);
    };
    desk_.Act([&] {
      machine_->WriteTree("/permissions", {{"public", absl::StrJoin(open, "")}});
      for (const char* directory : {kConfigDirectory, "/var"}) machine_->RemoveTree(directory);
      machine_->WriteTree(kConfigDirectory, setup_.Files());
      if (!data.empty()) machine_->WriteTree(kDataDirectory, data);
      Computer::Command command{"paxosstored", program, std::move(arguments)};
      command.on_log = [run = run_, machine = machine_](std::string_view line) {
        run->listens |= line.find(" shard(s), data in ") != line.npos;
        if (line.find(" ready: ") != line.npos) machine->MarkServing();
      };
      command.on_end = [run = run_](const ProcessEnd& end) { run->end = end; };
      machine_->set_command(std::move(command));
      if (const auto failing = std::exchange(failing_call_, {}))
        cluster_.io_errors(machine_->id()).Arm(failing->first, failing->second);
      cluster_.Start(machine_->id());
    });
  }

  void StartOn(const FileTree& data) {
    setup_.parts["store"] = "{ segment_size: '16KiB' spare_segments: 1 free_min: '0' }";
    Start({"--config", kConfigPath, "--any-size"}, data);
  }

  // Expects that the process exits with `code` and names the cause. Then the machine loses power.
  ProcessEnd Finish(int code) {
    desk_.WaitUntil([this] { return run_->end.has_value(); }, kEndsWithin);
    const ProcessEnd end = run_->end.value_or(ProcessEnd());
    desk_.Act([this] { cluster_.Crash(machine_->id()); });
    CheckNoSecret(cluster_, "paxosstored", end.output + end.errors);
    Require(end.code == code && absl::StrContains(end.errors, setup_.cause),
            absl::StrCat("expected the exit code ", code, " and \"", setup_.cause, "\", but got ",
                         Describe(end)));
    return end;
  }

  // Runs --check-config, and returns its errors.
  std::string Check() {
    Start({"--config", kConfigPath, "--check-config"});
    return Finish(setup_.cause.empty() ? 0 : 2).errors;
  }

  void Require(bool holds, const std::string& otherwise) {
    cluster_.tally(kSetupsAreCheckedName).Judged();
    if (holds) return;
    cluster_.judge().Fail(kSetupsAreCheckedName,
                          otherwise + "; the configuration is: " +
                              absl::StrReplaceAll(setup_.Files()[kConfigFile], {{"\n", " "}}));
  }

  OperatorDesk& desk_;
  NodeCluster& cluster_;
  RandomStream random_ = desk_.Draw("setups of the spare node");
  Computer* machine_ = nullptr;
  NodeSetup setup_;
  // If set, these are the arguments of IoErrors::Arm for the next start.
  std::optional<std::pair<IoCall, uint64_t>> failing_call_;
  std::shared_ptr<RunState> run_;
};

}  // namespace

void TrySpareNode(OperatorDesk& desk) {
  const uint64_t choice = desk.Draw("use of the spare node").Below(16);
  if (choice == 0) return;  // This lets shrinking remove the spare node.
  SpareNode node(&desk);
  for (int i = 0; i < 3; ++i) node.CheckVariant();
  for (int i = 0; i < 2; ++i) node.CheckRange();
  node.CheckAllSettings();
  node.StartOnWrongDirectory();
  if (choice == 1) node.CheckGeneratedFiles();
  if (choice >= 2 && choice <= 6) node.StartWithFailingCall();
  if (choice >= 7 && choice <= 10) node.Redeclare();
  if (choice >= 11) node.Serve();  // Serving is expensive, so a third of the runs do it.
}

}  // namespace paxosstore::sim
