#include "sim/store/real/etcd_requests.h"

#include <nlohmann/json.hpp>
#include <string_view>
#include <utility>

#include "absl/strings/escaping.h"
#include "core/model/command_table.h"
#include "core/model/number.h"
#include "core/model/whole_state.h"
#include "sim/store/workload/commands/forms.h"

namespace paxosstore::paxsim::real {
namespace {

using nlohmann::json;

std::string Base64(std::string_view bytes) {
  return absl::Base64Escape({bytes.data(), bytes.size()});
}

}  // namespace

std::string WhyNotEtcd(const sim::WorkloadSpec& workload) {
  for (const sim::CommandWeight& one : workload.mix) {
    const bool expires = sim::HasForm(sim::KeyExpiryForms(), one.command) ||
                         sim::HasForm(sim::StringExpiryForms(), one.command) ||
                         sim::HasForm(sim::LockForms(), one.command);
    if (expires) return "keys of etcd do not expire as this workload needs it";
  }
  if (workload.of_ten == sim::TypesOfTen{}) return "";
  return "etcd has only strings, and this workload has other types";
}

bool ReadsFirst(const model::Command& command) {
  return command.spec->name != "set" || command.args.size() > 2;
}

std::string RangeRequest(const model::Command& command) {
  return json{{"key", Base64(command.Key(0))}}.dump();
}

EtcdKey KeyIn(const json& answer) {
  // The gateway omits fields that are zero or empty.
  if (!answer.contains("kvs")) return {};
  const json& found = answer["kvs"][0];
  EtcdKey key;
  key.revision = model::ParseInt64(found.value("mod_revision", "")).value_or(0);
  absl::Base64Unescape(found.value("value", ""), &key.value);
  return key;
}

EtcdStep StepOf(const model::Command& command, const std::optional<EtcdKey>& key) {
  const std::string name(command.Key(0));
  model::WholeState state;
  if (key.has_value() && key->revision != 0) state.head.keys[name].value = key->value;
  model::Evaluation done = model::Evaluate(command, state);
  if (!done.changed) return {std::move(done.reply), ""};
  json change = {{"key", Base64(name)}};
  const auto after = state.head.keys.find(name);
  const bool deletes = after == state.head.keys.end();
  if (!deletes) change["value"] = Base64(after->second.value);
  json transaction;
  transaction["success"][0][deletes ? "request_delete_range" : "request_put"] = change;
  if (key.has_value()) {
    transaction["compare"][0] = {
        {"key", Base64(name)}, {"target", "MOD"}, {"mod_revision", std::to_string(key->revision)}};
  }
  return {std::move(done.reply), transaction.dump()};
}

}  // namespace paxosstore::paxsim::real
