// Binds individual items: events, client operations, and restrictions of random choices.
#include <algorithm>
#include <variant>

#include "absl/strings/str_split.h"
#include "core/model/command_table.h"
#include "scenarios/bind.h"
#include "sim/store/clients/workload/command_maker.h"
#include "sim/store/nodes/mistakes/mistakes.h"
#include "sim/store/nodes/operator/procedures.h"
#include "sim/store/run/faults/fault_table.h"
#include "sim/store/run/store_purposes.h"

namespace paxosstore::scenarios {
namespace {

using sim::FaultArgument;
using sim::FaultKindRow;

template <typename Io>
void BindNode(const Io& io, const char* field, uint32_t nodes, sim::Fault* fault) {
  uint32_t number = fault->node.value();
  io.Number(field, 0, 1'000'000, &number);
  fault->node = NodeId(number);
  io.Check((number >= 1 || fault->when.on()) && number <= nodes, field,
           std::to_string(number) + " is not a node of this cluster");
}

template <typename Io>
void BindNodes(const Io& io, const char* field, uint32_t nodes, uint32_t* set) {
  std::vector<uint32_t> list;
  for (uint32_t i = 0; i < 32; ++i) {
    if (*set >> i & 1) list.push_back(i + 1);
  }
  io.Numbers(field, &list);
  for (const uint32_t node : list) {
    const bool good = node >= 1 && node <= nodes;
    io.Check(good, field, std::to_string(node) + " is not a node of this cluster");
    if (good) *set |= 1u << (node - 1);
  }
  io.Require(field);
}

template <typename Io>
void BindAmount(const Io& io, const char* field, sim::Fault* fault) {
  auto amount = static_cast<uint32_t>(fault->amount);
  io.Number(field, 0, 1000, &amount);
  fault->amount = amount;
}

template <typename Io>
void BindSlowDisk(const Io& io, uint32_t nodes, sim::Fault* fault) {
  BindNode(io, "node", nodes, fault);
  io.Time("length", &fault->length);
  if (Io::kReads || fault->least.ns > 0) io.Time("least", &fault->least);
  auto rate = static_cast<uint64_t>(fault->amount);
  if (Io::kReads || rate > 0) io.Number("bytes_per_second", 0, uint64_t{1} << 40, &rate);
  fault->amount = static_cast<int64_t>(rate);
}

template <typename Io>
void BindChange(const Io& io, uint32_t nodes, sim::Fault* fault) {
  BindNode(io, "node", nodes, fault);
  if (Io::kReads ? io.Has("count") : fault->amount != sim::kAllSlots) {
    io.Signed("count", &fault->amount);
    io.Check(fault->amount >= 0, "count", "is negative");
  } else {
    fault->amount = sim::kAllSlots;
  }
  if (Io::kReads ? io.Has("with") : fault->nodes != 0) BindNodes(io, "with", nodes, &fault->nodes);
  if (fault->kind != sim::faults::kAskChange) return;
  fault->detail = sim::NameOfStep(sim::StepOf(*fault));
  io.Require("step");
  io.Word("step", {"add", "release", "remove"}, &fault->detail);
}

template <typename Io>
void BindAction(const Io& io, uint32_t nodes, sim::Fault* fault) {
  const auto names =
      fault->kind == sim::faults::kProcedure ? sim::ProcedureNames() : sim::MistakeNames();
  io.Require("name");
  io.Word("name", {names.begin(), names.end()}, &fault->detail);
  BindNode(io, "node", nodes, fault);
  io.Signed("variant", &fault->amount);
  io.Check(fault->amount >= 0, "variant", "is negative");
}

template <typename Io>
void BindArgument(const Io& io, const FaultKindRow& row, uint32_t nodes, sim::Fault* fault) {
  bool yes = true;
  switch (row.argument) {
    case FaultArgument::kNode:
      return BindNode(io, row.field, nodes, fault);
    case FaultArgument::kNodes:
      return io.Sub(row.field, true,
                    [&](const Io& sub) { BindNodes(sub, "node", nodes, &fault->nodes); });
    case FaultArgument::kNothing:
      return io.Flag(row.field, &yes);
    case FaultArgument::kNetwork:
      return io.Sub(row.field, true, [&](const Io& sub) { BindLinks(sub, &fault->links); });
    case FaultArgument::kLength:
      return io.Sub(row.field, true, [&](const Io& sub) {
        BindNode(sub, "node", nodes, fault);
        sub.Time("length", &fault->length);
      });
    case FaultArgument::kPartsPerMillion:
    case FaultArgument::kMillis:
      return io.Sub(row.field, true, [&](const Io& sub) {
        BindNode(sub, "node", nodes, fault);
        sub.Signed(row.argument == FaultArgument::kMillis ? "ms" : "ppm", &fault->amount);
        sub.Check(row.argument == FaultArgument::kMillis || fault->amount > -1'000'000, "ppm",
                  "must not stop the clock");
      });
    case FaultArgument::kCount:
      return io.Sub(row.field, true, [&](const Io& sub) {
        BindNode(sub, "node", nodes, fault);
        sub.Signed("count", &fault->amount);
        sub.Require("count");
        sub.Check(fault->amount >= 0, "count", "is negative");
      });
    case FaultArgument::kNumber:
      return BindAmount(io, row.field, fault);
    case FaultArgument::kLink:
      return io.Sub(row.field, true, [&](const Io& sub) {
        BindNode(sub, "node", nodes, fault);
        BindNodes(sub, "to", nodes, &fault->nodes);
        sub.Time("length", &fault->length);
        sub.Sub("network", row.kind == sim::faults::kBadLink,
                [&](const Io& in) { BindLinks(in, &fault->links); });
      });
    case FaultArgument::kDiskSpeed:
      return io.Sub(row.field, true, [&](const Io& sub) { BindSlowDisk(sub, nodes, fault); });
    case FaultArgument::kChange:
      return io.Sub(row.field, true, [&](const Io& sub) { BindChange(sub, nodes, fault); });
    case FaultArgument::kAction:
      return io.Sub(row.field, true, [&](const Io& sub) { BindAction(sub, nodes, fault); });
  }
}

// Returns the row that describes an event: when reading, by the field that is set; when writing, by
// the kind of the fault.
const FaultKindRow* FindRow(const FieldReader& io, const sim::Fault&) {
  for (const FaultKindRow& row : sim::FaultKindRows()) {
    if (io.Has(row.field)) return &row;
  }
  return nullptr;
}

const FaultKindRow* FindRow(const FieldWriter&, const sim::Fault& fault) {
  return &sim::RowOfKind(fault.kind);
}

std::string TextOf(const model::Command& command) {
  std::string text(command.spec->name);
  for (const std::string& arg : command.args) {
    const bool is_word = !arg.empty() && arg.find(' ') == arg.npos;
    text += is_word ? " " + arg : " `" + arg + "`";
  }
  return text;
}

// Splits `text` at spaces. Text between two backticks, such as a script, is one word.
std::vector<std::string> SplitIntoWords(const std::string& text) {
  std::vector<std::string> words;
  bool quoted = false;
  for (const absl::string_view part : absl::StrSplit(text, '`')) {
    if (quoted) {
      words.emplace_back(part);
    } else {
      for (const auto word : absl::StrSplit(part, ' ', absl::SkipEmpty())) words.emplace_back(word);
    }
    quoted = !quoted;
  }
  return words;
}

// Parses `text` as a command. Returns the command or an error message.
std::variant<model::Command, std::string> CommandOf(const std::string& text) {
  std::vector<std::string> argv = SplitIntoWords(text);
  if (argv.empty()) return "is empty";
  auto parsed = model::ParseCommand(std::move(argv));
  if (std::holds_alternative<model::Reply>(parsed)) {
    return ToString(std::get<model::Reply>(parsed));
  }
  return std::get<model::Command>(std::move(parsed));
}

template <typename Io>
void BindCommands(const Io& io, std::vector<model::Command>* commands) {
  std::vector<std::string> texts;
  for (const model::Command& command : *commands) texts.push_back(TextOf(command));
  io.Texts("command", &texts);
  io.Require("command");
  commands->clear();
  for (const std::string& text : texts) {
    auto command = CommandOf(text);
    const std::string* error = std::get_if<std::string>(&command);
    io.Check(error == nullptr, "command", error == nullptr ? "" : text + ": " + *error);
    if (error == nullptr) commands->push_back(std::get<model::Command>(std::move(command)));
  }
}

template <typename Io>
void BindOperationKind(const Io& io, sim::OperationKind* kind) {
  if (!Io::kReads && *kind == sim::OperationKind::kPlain) return;
  const auto& names = sim::kOperationKindNames;
  std::string name(names[static_cast<size_t>(*kind)]);
  io.Text("kind", &name);
  const auto found = std::ranges::find(names, name);
  io.Check(found != names.end(), "kind", name + " is not a kind of operation");
  if (found != names.end()) *kind = static_cast<sim::OperationKind>(found - names.begin());
}

template <typename Io>
void BindObject(const Io& io, sim::Scenario& scenario, sim::ScriptedOperation* operation) {
  if (operation->kind == sim::OperationKind::kLua) return;
  std::vector<std::string> keys;
  for (const model::Command& command : operation->commands) {
    for (const std::string_view key : command.Keys()) keys.emplace_back(key);
  }
  std::vector<std::string> names = ObjectNames(scenario.workload);
  std::string name = names[operation->object];
  if (!io.Has("object") && !keys.empty()) {
    name = ObjectOfKey(keys[0]);
    io.Check(!name.empty(), "command", "has an empty key");
    io.Check(!scenario.swarm, "command", "cannot name its own keys in a swarm; a Lua program can");
    if (std::ranges::count(names, name) == 0) {
      scenario.workload.keys.push_back(keys[0]);
      names.push_back(name);
    }
  }
  io.Text("object", &name);
  const auto found = std::ranges::find(names, name);
  io.Check(found != names.end(), "object",
           name + " is not an object of this workload; leave this field out to use any key");
  if (found != names.end()) operation->object = static_cast<uint32_t>(found - names.begin());
  for (const std::string& key : keys) {
    io.Check(ObjectOfKey(key) == name, "command",
             "the key " + key + " does not belong to the object " + name);
  }
}

template <typename Io>
void BindOccasion(const Io& io, sim::Occasion* occasion) {
  io.Number("stream", 0, ~uint32_t{0}, &occasion->stream);
  io.Signed("at", &occasion->at);
  io.Number("ordinal", 0, ~uint64_t{0}, &occasion->ordinal);
}

}  // namespace

template <typename Io>
void BindCondition(const Io& io, uint32_t nodes, sim::Condition* when) {
  std::string does(ToString(when->milestone));
  io.Require("does");
  io.Text("does", &does);
  const auto milestone = std::ranges::find(sim::kStoreMilestones, does, &sim::Milestone::name);
  const bool is_known = milestone != std::end(sim::kStoreMilestones);
  io.Check(is_known, "does", does + " is not a milestone that a fault can wait for");
  if (is_known) when->milestone = *milestone;
  uint32_t node = when->node.value();
  io.Number("node", 0, nodes, &node);
  when->node = NodeId(node);
  io.Text("object", &when->object);
  uint64_t entry = when->entry.value();
  io.Number("entry", 0, ~uint64_t{0}, &entry);
  when->entry = EntryId(entry);
  io.Number("times", 1, 1'000'000, &when->times);
  if (Io::kReads || when->delay.ns > 0) io.Time("delay", &when->delay);
  if (Io::kReads || when->repeats > 0) io.Number("repeats", 0, 1'000'000'000, &when->repeats);
}

template <typename Io>
void BindEvent(const Io& io, uint32_t nodes, sim::Fault* fault) {
  io.Require("at");
  io.At("at", &fault->at);
  io.Sub("when", fault->when.on(), [&](const Io& sub) { BindCondition(sub, nodes, &fault->when); });
  const FaultKindRow* row = FindRow(io, *fault);
  io.Check(row != nullptr, "what happens", "is missing");
  if (row == nullptr) return;
  fault->kind = row->kind;
  BindArgument(io, *row, nodes, fault);
  if (Io::kReads || fault->lasts.ns > 0) io.Time("lasts", &fault->lasts);
  io.Check(fault->lasts.ns == 0 || sim::CanLast(fault->kind), "lasts",
           "is not possible for this kind of event");
}

template <typename Io>
void BindOperation(const Io& io, sim::Scenario& scenario, sim::ScriptedOperation* operation) {
  io.Number("client", 1, scenario.workload.clients, &operation->client);
  io.Number("number", 1, ~uint64_t{0} >> 1, &operation->number);
  io.At("at", &operation->at);
  if (Io::kReads || operation->node != NodeId()) {
    uint32_t node = operation->node.value();
    io.Number("node", 0, scenario.world.nodes, &node);
    operation->node = NodeId(node);
  }
  BindOperationKind(io, &operation->kind);
  if (sim::HasCommands(operation->kind)) BindCommands(io, &operation->commands);
  BindObject(io, scenario, operation);
  io.Texts("expect", &operation->expect);
  io.Check(operation->expect.empty() || operation->kind == sim::OperationKind::kPlain, "expect",
           "is possible only for a plain operation");
  const sim::LuaSpec& lua = scenario.workload.lua;
  io.Check(operation->kind != sim::OperationKind::kLua || !lua.file.empty() || !lua.program.empty(),
           "kind", "needs a program in `lua`");
}

template <typename Io>
void CheckPurpose(const Io& io, const char* field, const std::string& name) {
  io.Check(std::ranges::count(sim::kStorePurposes, name, &sim::Purpose::name) +
                   std::ranges::count(sim::kNodePurposes, name, &sim::Purpose::name) >
               0,
           field, name + " is not the purpose of any random choice");
}

template <typename Io>
void BindRestriction(const Io& io, sim::Restriction* restriction) {
  io.Require("purpose");
  io.Text("purpose", &restriction->purpose);
  CheckPurpose(io, "purpose", restriction->purpose);
  io.Each("kept", &restriction->kept, BindOccasion<Io>);
  std::sort(restriction->kept.begin(), restriction->kept.end());
}

#define PAXOSSTORE_INSTANTIATE(Io)                                                 \
  template void BindEvent(const Io&, uint32_t, sim::Fault*);                       \
  template void BindOperation(const Io&, sim::Scenario&, sim::ScriptedOperation*); \
  template void CheckPurpose(const Io&, const char*, const std::string&);          \
  template void BindRestriction(const Io&, sim::Restriction*);
PAXOSSTORE_INSTANTIATE(FieldReader)
PAXOSSTORE_INSTANTIATE(FieldWriter)
#undef PAXOSSTORE_INSTANTIATE

}  // namespace paxosstore::scenarios
