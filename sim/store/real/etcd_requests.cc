#include "sim/store/real/etcd_requests.h"

#include <utility>

#include "core/model/command_table.h"
#include "core/model/whole_state.h"
#include "sim/store/clients/workload/commands/forms.h"

namespace paxosstore::sim::real {

std::string WhyNotEtcd(const sim::WorkloadSpec& workload) {
  for (const sim::CommandWeight& one : workload.mix) {
    const std::string& section = sim::FindForm(one.command)->section;
    const bool expires = section.ends_with(": expiry") || section.ends_with(": locks");
    if (expires) return "keys of etcd do not expire as this workload needs it";
  }
  if (workload.of_ten == sim::TypesOfTen{}) return "";
  return "etcd has only strings, and this workload has other types";
}

bool ReadsFirst(const model::Command& command) {
  return command.spec->name != "set" || command.args.size() > 2;
}

etcd::RangeRequest RangeRequest(const model::Command& command) {
  etcd::RangeRequest request;
  request.set_key(std::string(command.Key(0)));
  return request;
}

EtcdKey KeyIn(const etcd::RangeResponse& answer) {
  if (answer.kvs().empty()) return {};
  return {answer.kvs(0).mod_revision(), answer.kvs(0).value()};
}

EtcdStep StepOf(const model::Command& command, const std::optional<EtcdKey>& key) {
  const std::string name(command.Key(0));
  model::WholeState state;
  if (key.has_value() && key->revision != 0) state.head.keys[name].value = key->value;
  model::Evaluation done = model::Evaluate(command, state);
  if (!done.changed) return {std::move(done.reply), std::nullopt};
  etcd::TxnRequest transaction;
  etcd::RequestOp& change = *transaction.add_success();
  if (const auto after = state.head.keys.find(name); after != state.head.keys.end()) {
    change.mutable_request_put()->set_key(name);
    change.mutable_request_put()->set_value(after->second.value);
  } else {
    change.mutable_request_delete_range()->set_key(name);
  }
  if (key.has_value()) {
    etcd::Compare& unchanged = *transaction.add_compare();
    unchanged.set_key(name);
    unchanged.set_target(etcd::Compare::MOD);
    unchanged.set_mod_revision(key->revision);
  }
  return {std::move(done.reply), std::move(transaction)};
}

}  // namespace paxosstore::sim::real
