// These parts of the audit pause or stop processes. They know that nothing else is wrong, so they
// can require the replies and times of docs/OPERATIONS.md, which random faults would excuse.
#include <algorithm>

#include "absl/strings/str_cat.h"
#include "core/base/threshold.h"
#include "sim/store/clients/resp/audit.h"

namespace paxosstore::sim::resp {
namespace {

using absl::StrCat;

// A node waits this long for a stalled peer.
constexpr Duration kPeerAwaitedFor = Milliseconds(500);

void RequireTime(Auditor& audit, Duration took, Duration least, Duration most, const char* what) {
  audit.Require(least <= took && took <= most, StrCat(what, " to take ", ToString(least), " to ",
                                                      ToString(most), ", not ", ToString(took)));
}

Duration TimeOfExchange(Auditor& audit, Connection& connection, const Queries& queries) {
  const Instant began = audit.client.now();
  audit.Exchange(connection, queries);
  return audit.client.now() - began;
}

// Sends eight random forms that need a majority. The last reply to each must have `shape`.
void RequireErrors(Auditor& audit, const std::string& shape) {
  std::vector<Queries> forms;
  while (forms.size() < 8) forms.push_back(audit.Draw("audit: without a majority"));
  const auto answers = audit.StartMany(forms);
  audit.client.Await([&] { return answers->size() == forms.size(); });
  for (const auto& [i, answer] : *answers) {
    audit.Require(HasShape(answer.reply, shape),
                  StrCat(shape, " for ", Shown(forms[i].back()), ", not ", ToString(answer.reply)));
  }
}

// Fills the queue for admission with reads that cannot end. New clients must then be refused.
void RequireOverload(Auditor& audit) {
  std::vector<Queries> reads;
  while (reads.size() < 32) reads.push_back({{{"GET", StrCat("resp:", reads.size())}}});
  const auto answers = audit.StartMany(reads);
  audit.client.Sleep(Milliseconds(900));
  audit.Ask({{"PING"}, "+PONG"});
  const auto late = audit.StartMany({reads[0]});
  audit.client.Sleep(Milliseconds(500));
  if (!answers->empty()) return;  // The requests have a short time-out, or were refused.
  audit.Require(!late->empty() && IsError(late->at(0).reply, "OVERLOADED not done: too many"),
                "OVERLOADED after other clients have waited for longer than wait_max");
  InfoNumbers info = audit.Info("all");
  for (const char* name : {"refused_commands", "total_error_replies", "errorstat_OVERLOADED.count",
                           "cmdstat_get.rejected_calls"})
    audit.RequireEqual(info[name], 1, name);
}

}  // namespace

// Checks that a paused peer delays publishers and subscribers only once. When it resumes, it must
// learn the subscriber counts, and deliver the missed messages or disconnect its subscribers.
void AuditStalledPeer(Auditor& audit) {
  const NodeId peer = audit.peers[audit.random.Below(audit.peers.size())];
  Connection &remote = audit.client.Own(peer), &local = audit.Connect();
  const auto received = std::make_shared<int64_t>();
  remote.OnPush([received](const model::Reply& reply) {
    return HasShape(reply, "~message *") && ++*received > 0;
  });
  audit.Exchange(remote, {{{"SUBSCRIBE", "news"}, "*3"}});
  const auto change = [&](const char* command, int first) {
    Queries queries;
    for (int i = first; i < first + 6; ++i) queries.push_back({{command, StrCat("c", i)}, "*3"});
    return TimeOfExchange(audit, local, queries);
  };
  const Queries burst(8, {{"PUBLISH", "news", std::string(200, '.')}, ":"});
  const Duration wait = kPeerAwaitedFor, usual = TimeOfExchange(audit, audit.main, burst);
  audit.AwaitEqual([&] { return *received; }, 8, "the number of messages");
  audit.Exchange(local, {{{"PING"}}});
  RequireTime(audit, change("SUBSCRIBE", 0), {}, wait * 9 / 10, "SUBSCRIBE among healthy nodes");

  audit.Signal(peer, RespClients::Signal::kPause);
  const Instant paused_at = audit.client.now();
  const Duration lag = IS_LOWERED(kRelayLagBytes) ? wait : Duration();
  RequireTime(audit, TimeOfExchange(audit, audit.main, burst), lag / 2,
              usual * 2 + lag + wait * 3 / 4, "a burst");
  RequireTime(audit, change("SUBSCRIBE", 3), wait / 2, wait * 2, "the first SUBSCRIBE");
  RequireTime(audit, change("UNSUBSCRIBE", 1), {}, wait * 9 / 10, "a later UNSUBSCRIBE");
  audit.Signal(peer, RespClients::Signal::kResume);

  const bool may_close = IS_LOWERED(kRelayKeptBytes) || IS_LOWERED(kRelayKeptAge) ||
                         audit.client.now() - paused_at > Seconds(2);
  audit.AwaitEqual([&] { return may_close && remote.closed() ? 16 : *received; }, 16,
                   "the number of messages after a pause");
  Connection& counter = audit.client.Own(peer);
  const Queries channels = {{{"PUBSUB", "CHANNELS", "c?"}}};
  audit.AwaitEqual([&] { return HasShape(audit.Exchange(counter, channels)[0], "~c0 c7 c8"); }, 1,
                   "the peers with the right list of channels");
}

// Commands end with an error before the node has noticed the loss, and are refused afterwards.
void AuditLostMajority(Auditor& audit) {
  Connection& subscriber = audit.Connect();
  audit.Exchange(subscriber, {{{"SUBSCRIBE", "news"}, "*3"}});
  for (const NodeId peer : audit.peers) audit.Signal(peer, RespClients::Signal::kPause);
  if (audit.settings.in_flight_max > 0) RequireOverload(audit);
  RequireErrors(audit, "-");
  audit.AwaitClosed(subscriber, "a subscriber");
  audit.AwaitInfo("stats", "disconnected_subscribers", 1);
  audit.client.Sleep(Seconds(1));  // Each shard notices the loss by itself.
  audit.AwaitInfo("clients", "commands_in_flight", 1);
  RequireErrors(audit, "-CLUSTERDOWN not done: this node cannot reach|-MOVED|-CROSSSLOT");
  audit.Require(IsError(audit.main.Ask({{"SUBSCRIBE", "news"}}).reply, "CLUSTERDOWN"),
                "CLUSTERDOWN for SUBSCRIBE");
}

// A stopping node closes an idle connection after 250 ms, and a busy one after 500 ms.
void AuditStop(Auditor& audit) {
  Connection& idle = audit.Connect();
  audit.Exchange(idle, {{{"PING"}}});
  const Duration slack = TimeOfExchange(audit, idle, {{{"PING"}}}) * 3 + Milliseconds(100);
  audit.client.Sleep(Milliseconds(300) * static_cast<int64_t>(audit.random.Below(2)));
  audit.Signal(audit.node, RespClients::Signal::kTerminate);
  const Instant began = audit.client.now();
  Duration busy_for, idle_for;
  while (busy_for < Seconds(2) && audit.main.Exchange({{{"PING"}}}, audit.patiently)[0].ok()) {
    busy_for = audit.client.now() - began;
    if (!idle.closed()) idle_for = busy_for;
    audit.client.Sleep(Milliseconds(20));
  }
  RequireTime(audit, idle_for, Milliseconds(250) - slack, Milliseconds(250) + slack,
              "the end of an idle connection");
  RequireTime(audit, audit.client.now() - began, Milliseconds(500) - slack,
              Milliseconds(500) + slack, "the end of a busy connection");
}

}  // namespace paxosstore::sim::resp
