// These parts of the audit pause or stop processes. They know that nothing else is wrong, so they
// can require the replies and times of docs/OPERATIONS.md, which random faults would excuse.
#include <algorithm>

#include "absl/strings/ascii.h"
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

void PausePeers(Auditor& audit) {
  for (const NodeId peer : audit.peers) audit.Signal(peer, RespClients::Signal::kPause);
}

// Pauses the peers, and requires that a pipeline starts its commands without waiting for replies.
void PausePeersUnderPipeline(Auditor& audit) {
  Connection& connection = audit.Connect();
  const std::string before =
      audit.Exchange(connection, {{{"CLIENT", "SETNAME", "long"}}, {{"CLIENT", "INFO"}}})[1].text;
  PausePeers(audit);
  const Queries pipeline = audit.Draw("audit: pipeline");
  connection.Start(pipeline, audit.patiently);
  audit.client.Sleep(Milliseconds(400));
  const std::string after = audit.Ask({{"CLIENT", "LIST"}, "$"}).text;
  if (IS_LOWERED(kBytesInFlight) || FieldOfClient(after, "long", "omem") != 0u) return;
  const uint64_t limit =
      std::min<uint64_t>(audit.settings.pipeline_max > 0 ? audit.settings.pipeline_max : 1024,
                         THRESHOLD(kFirstReads, UINT64_MAX));
  const uint64_t started = FieldOfClient(after, "long", "tot-cmds").value_or(0) -
                           FieldOfClient(before, "long", "tot-cmds").value_or(0);
  audit.Require(started >= std::min<uint64_t>(limit, pipeline.size()),
                "more commands of a pipeline in flight: " + after);
}

// Pauses the peers, and fills the admission queue with reads that cannot end. The node must then
// refuse, delay or serve each new request, according to its kind.
void PausePeersUnderOverload(Auditor& audit) {
  constexpr const char* kKinds[] = {"refused", "delayed", "served"};
  const std::vector<Connection*> readers = audit.ConnectMany(32), late = audit.ConnectMany(12);
  Connection& pipeline = *audit.ConnectMany(1)[0];
  PausePeers(audit);
  // The second command arrives during the overload. It must wait, because the first is in progress.
  Manner in_halves = audit.patiently;
  in_halves.cuts = {Manner::kWhole / 2};
  in_halves.gap = Milliseconds(700);
  pipeline.Start(Queries(2, {{"GET", "resp:first"}}), in_halves);
  for (size_t i = 0; i < readers.size(); ++i)
    readers[i]->Start({{{"GET", StrCat("resp:", i)}}}, audit.patiently);
  audit.client.Sleep(Milliseconds(700));
  std::vector<Queries> forms;
  const auto replies = std::make_shared<std::vector<model::Reply>>(late.size());
  for (size_t i = 0; i < late.size(); ++i) {
    forms.push_back(audit.Draw(StrCat("audit: ", kKinds[i % 3], " under overload")));
    late[i]->Start(forms[i], audit.patiently,
                   [replies, i](const Answers& answers) { (*replies)[i] = answers.back().reply; });
  }
  audit.client.Sleep(Milliseconds(400));
  const std::vector<model::Reply> seen = *replies;
  InfoNumbers info = audit.Info("all"), counts;
  audit.client.Sleep(Milliseconds(150));
  // The overload is over if the reads have a short time-out, or were refused.
  if (!std::ranges::all_of(readers, &Connection::busy) || info["cmdstat_get.failed_calls"] > 0)
    return;
  for (size_t i = 0; i < late.size(); ++i) {
    const std::string kind = kKinds[i % 3];
    const std::string statistic = "cmdstat_" + absl::AsciiStrToLower(forms[i].back().words[0]);
    const char* const outcome = IsError(seen[i], "OVERLOADED not done: too many") ? "refused"
                                : seen[i] == model::Reply() && info[statistic + ".calls"] == 0
                                    ? "delayed"
                                    : "served";
    audit.Require(outcome == kind, StrCat(Shown(forms[i].back()), " to be ", kind,
                                          " under overload, not ", outcome));
    audit.Require(kind != "served" || !late[i]->busy(), "a reply to " + Shown(forms[i].back()));
    counts[statistic + ".rejected_calls"] += kind == "refused";
    for (const char* name :
         {"refused_commands", "total_error_replies", "errorstat_OVERLOADED.count"})
      counts[name] += kind == "refused";
  }
  for (const auto& [name, count] : counts) audit.RequireEqual(info[name], count, name);
  for (Connection* connection : late) {
    if (!connection->busy())
      connection->Start(audit.Draw("audit: in order under overload"), audit.patiently);
  }
  audit.client.Await([&] { return std::ranges::none_of(late, &Connection::busy); });
  audit.Require(std::ranges::none_of(late, &Connection::closed), "a reply to each delayed request");
}

// Stops the node while one client keeps writing, and another one has not read a long reply. Both
// still send after the node has stopped serving them, which must not cost them a reply.
void StopUnderLoad(Auditor& audit) {
  const std::vector<Connection*> connections = audit.ConnectMany(2);
  const auto read = std::make_shared<Answers>();
  Manner slowly = audit.patiently, steadily = audit.patiently;
  slowly.cuts = {Manner::kWhole - 1};
  slowly.gap = Milliseconds(800);
  slowly.read_after = Milliseconds(1100);
  const std::string kibibytes = StrCat(112 << audit.random.Below(2));
  connections[0]->Start(
      {{{"EVAL", "return string.rep(string.rep('x', 1024), " + kibibytes + ")", "0"}, "$"},
       {{"PING"}}},
      slowly, [read](const Answers& answers) { *read = answers; });
  const Queries writes(64, {{"INCR", "resp:stop"}, ":"});
  for (size_t i = 1; i < writes.size(); ++i)
    steadily.cuts.push_back(Manner::kWhole * i / writes.size());
  steadily.gap = Milliseconds(16);
  audit.Signal(audit.node, RespClients::Signal::kTerminate);
  int64_t done = 0, unknown = 0;
  for (const Answer& answer : connections[1]->Exchange(writes, steadily)) {
    done += answer.ok();
    unknown += IsError(answer.reply, "UNKNOWN");
  }
  audit.client.Await([&] { return !read->empty(); });
  audit.Require(read->front().ok(), "the whole reply for a client that reads late");
  const Answer sum = audit.client.Own(audit.peers[0]).Ask({{"INCRBY", "resp:stop", "0"}, ":"});
  if (!sum.ok()) throw Undecided{"a replica has refused a request, or has timed out"};
  audit.Require(done <= sum.reply.integer && sum.reply.integer <= done + unknown,
                StrCat("only the ", done, " answered writes to be done, not ", sum.reply.integer));
}

}  // namespace

// Checks that a paused peer delays publishers and subscribers only once. When it resumes, it must
// learn the subscriber counts, and deliver the missed messages or disconnect its subscribers.
void AuditStalledPeer(Auditor& audit) {
  // With these thresholds, the node must drop messages that the paused peer has not received.
  const bool must_drop = audit.random.Below(3) == 1;
  if (must_drop) {
    const auto lower = audit.client.shared().context.lower_threshold;
    for (const char* name : {"RelayWindowBytes", "RelaySegmentBytes"}) lower(name, 256);
    audit.random.Below(2) == 0 ? lower("RelayKeptBytes", 256)
                               : lower("RelayKeptAge", Milliseconds(250).ns);
  }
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
  change("SUBSCRIBE", 1);
  change("UNSUBSCRIBE", 1);
  if (must_drop) audit.client.Sleep(wait);
  audit.Signal(peer, RespClients::Signal::kResume);
  if (must_drop) audit.AwaitClosed(remote, "a subscriber that has missed messages");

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
  audit.AwaitInfo("consensus", "quorum_reachable", 1);
  audit.settings.in_flight_max > 0 ? PausePeersUnderOverload(audit)
                                   : PausePeersUnderPipeline(audit);
  RequireErrors(audit, "-");
  audit.AwaitClosed(subscriber, "a subscriber");
  audit.AwaitInfo("stats", "disconnected_subscribers", 1);
  audit.client.Sleep(Seconds(1));  // Each shard notices the loss by itself.
  audit.AwaitInfo("clients", "commands_in_flight", 1);
  audit.AwaitInfo("consensus", "quorum_reachable", 0);
  RequireErrors(audit, "-CLUSTERDOWN not done: this node cannot reach|-MOVED|-CROSSSLOT");
  audit.Require(IsError(audit.main.Ask({{"SUBSCRIBE", "news"}}).reply, "CLUSTERDOWN"),
                "CLUSTERDOWN for SUBSCRIBE");
}

// A stopping node closes an idle connection after 250 ms, and a busy one after 500 ms.
void AuditStop(Auditor& audit) {
  const Duration drain_max = audit.settings.drain_max;
  const bool has_time = drain_max == Duration() || drain_max >= Seconds(5);
  if (has_time && audit.peers.size() >= 2 && audit.random.Below(2) == 1)
    return StopUnderLoad(audit);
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
