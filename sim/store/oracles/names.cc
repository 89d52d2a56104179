#include "sim/store/oracles/names.h"

#include <algorithm>
#include <array>

namespace paxosstore::sim {
namespace {

struct PromiseRow {
  std::string_view oracle;
  std::string_view promise;
};

constexpr std::array kPromises = {
    PromiseRow{
        "one chosen value",
        "Once a majority of disks durably hold a value of an entry, accepted at one ballot, that "
        "value is chosen. No other value is ever chosen there, and no replica treats the entry as "
        "chosen earlier."},
    PromiseRow{
        "chosen never forgotten",
        "A chosen value stays on enough disks that every later majority includes one of them. The "
        "nodes that restart without it can never choose another value."},
    PromiseRow{
        "changes of members end",
        "Once the faults are over, each requested change of members is made or refused, and every "
        "member completes its state transfer."},
    PromiseRow{
        "layout rules",
        "Every group of replicas has three to five nodes. Planned changes keep it in three zones "
        "and in its region, and give the nodes of a zone equal shares."},
    PromiseRow{
        "latency bound",
        "The latencies and the gaps between answers stay within the bounds of the scenario."},
    PromiseRow{"expected answer",
               "An operation has one of the outcomes that the scenario expects."},
    PromiseRow{"always",
               "Each condition that the scenario's Lua program passes to always() is true."},
    PromiseRow{"Lua runs",
               "The scenario's Lua program raises no error and stays within its limits."},
    PromiseRow{
        "one value per ballot",
        "A ballot belongs to one proposer, which proposes one value with it. Equal ballots of an "
        "entry carry equal values, on disks and in messages."},
    PromiseRow{"promises monotone",
               "A replica's promise, accepted value and chosen version never go back, even across "
               "restarts. It accepts only at the ballot that it has promised."},
    PromiseRow{
        "durable before visible",
        "A node reveals only state that is durable on its own disk, and a client gets its answer "
        "only when the entry is durable on a majority. So a power cut revokes nothing."},
    PromiseRow{
        "views within actual",
        "A replica's view of another replica is a state that has been durable on that replica's "
        "disk."},
    PromiseRow{
        "removal changes nothing",
        "A replica removes the record of an object only if its platter has the same state for the "
        "default object of that slot."},
    PromiseRow{"reads have a quorum",
               "A read ends only at a version that a quorum has confirmed since the read began."},
    PromiseRow{
        "votes are remembered",
        "What a replica says about an object includes what it has shown before. After a loss it "
        "says nothing until it has recovered what the others had shown."},
    PromiseRow{
        "ballots are legal",
        "Only the owner of an entry uses the fast path, and no replica uses a ballot that it may "
        "have used and forgotten."},
    PromiseRow{
        "repair is complete",
        "A replica that has lost data claims to be back only when the others have fenced its past "
        "and a quorum has listed its objects."},
    PromiseRow{
        "changes of members are safe",
        "Quorums before and after a change overlap. The next change and every deletion wait until "
        "a quorum durably holds what the earlier members decided."},
    PromiseRow{
        "exactly once",
        "A request takes effect in at most one entry, however often it is sent. The answer names "
        "that entry, and a request that was reported as not done never takes effect."},
    PromiseRow{
        "WATCH isolates",
        "EXEC runs only if the watched key has not changed, and it is aborted only if another "
        "request may have written the object."},
    PromiseRow{
        "pipelines keep their order",
        "The requests of one connection for one object take effect in the order in which they "
        "were sent."},
    PromiseRow{
        "listings are complete",
        "A walk over a shard names each object once, and every object that has had keys all the "
        "time."},
    PromiseRow{"answers are prompt",
               "A replica that can answer a message at once does not wait for a timer."},
    PromiseRow{"failover is quick",
               "A node that stops costs the next request at most two round trips."},
    PromiseRow{
        "forwarding rules",
        "A forwarded request goes to a replica that can serve it, and is sent to another replica "
        "in time if the first does not answer."},
    PromiseRow{"old generations are fenced",
               "No replica counts a message that another replica sent before it lost its disk, and "
               "no two disks vote under one generation."},
    PromiseRow{
        "repair keeps its pace",
        "Background repair covers all groups, obeys its rate limits, and slows down for clients."},
    PromiseRow{"writers take turns",
               "A write that waits for a busy object neither expires nor starves."},
    PromiseRow{
        "waiters wake",
        "A blocked request reacts soon to a write, and stays when its key moves. A node that is "
        "cut off refuses it."},
    PromiseRow{
        "planned changes are clean",
        "Without faults, a planned stop ends in time, and neither a stop nor a change of members "
        "leaves the outcome of a request unknown."},
    PromiseRow{"all requests end",
               "A running node answers each request once, and within its time limit."},
    PromiseRow{
        "requests stay in their region",
        "If all replicas of an object are in a node's region, the node serves the object without a "
        "message to another region."},
    PromiseRow{
        "no gap",
        "A node keeps answering if it and a majority of an object's replicas have been healthy for "
        "a while, whatever happens to the other nodes."},
    PromiseRow{"progress after healing",
               "When enough nodes are up and the network has healed, clients get their answers."},
    PromiseRow{"replicas converge",
               "Once the faults are over and the clients have stopped, all replicas reach the same "
               "version and value of each object, and no entry stays pending."},
    PromiseRow{
        "no needless transfers",
        "A replica does not resend a large value to a replica that is silent, is writing the value "
        "or holds it. It does not answer an answer, and it adds no repair data to a full "
        "connection."},
    PromiseRow{
        "background work ends",
        "Without clients, every member becomes complete, keeps to its memory limits, and removes "
        "its tombstones and damaged files."},
    PromiseRow{
        "an idle cluster is quiet",
        "Without clients and faults, the cluster stops writing and sends only periodic messages."},
    PromiseRow{"repair ends under load",
               "Damage that nobody reads is found and repaired in bounded time, even while clients "
               "write."},
    PromiseRow{
        "elements agree",
        "Replicas whose engines have applied the same entry of an object hold the same elements of "
        "it."},
    PromiseRow{
        "linearizability",
        "One order of all operations on an object explains every answer, and an operation that "
        "ended before another began comes first in it."},
    PromiseRow{
        "the time is right",
        "A single wrong clock expires no key early. With correct clocks, a time to live begins at "
        "the true time and ends soon after its deadline."},
    PromiseRow{
        "size limit",
        "No log entry grows beyond the size limit, and no write is refused as too large for a "
        "state that the object no longer has."},
    PromiseRow{
        "a full disk ends nobody",
        "A store that cannot write because its disk is full waits until there is free space."},
    PromiseRow{
        "an engine keeps what it has told",
        "Data that a storage engine has reported as durable survives a power cut, even though the "
        "other replicas could restore it."},
    PromiseRow{
        "an engine returns what it was given",
        "Every read of a storage engine returns the elements that were applied, also after a "
        "restart. It fails only if the disk is damaged."},
    PromiseRow{
        "the log returns what it was given",
        "The log returns the states and entries that were written to it, also after a restart, "
        "and lists its objects correctly."},
    PromiseRow{
        "log and engine keep the elements",
        "An engine is never ahead of the durable log, and neither of them discards data that the "
        "other still needs."},
    PromiseRow{
        "elements can be rebuilt",
        "Any quorum of undamaged disks has the elements and log entries that are needed to rebuild "
        "an object."},
    PromiseRow{
        "damage is noticed",
        "A store with a damaged file refuses to start, knows of its loss, or reports errors. It "
        "never returns wrong or outdated data as if nothing had happened."},
    PromiseRow{
        "space is given back",
        "After all objects are dropped, the storage engines finish their background work, and "
        "their files shrink."},
    PromiseRow{"budgets kept",
               "Messages, ballots and memory stay in proportion to what clients have asked for."},
    PromiseRow{
        "storage recovers",
        "After a power cut, a slow disk or a failed sync, the store can be opened again, and every "
        "object in it can be read."},
    PromiseRow{
        "power-cut recoverable",
        "After a power cut at any moment, recovery finds all state that was known to be durable, "
        "and no state that the node never had in memory."},
    PromiseRow{"the wire carries messages",
               "A message arrives as it was sent, and one with a flipped bit is refused."},
    PromiseRow{
        "something is acknowledged",
        "Some operation of a client is answered in every run, unless its scenario says otherwise."},
    PromiseRow{"replies match their commands",
               "Each command of a connection gets one reply, in the order of the commands and of "
               "the shape that Redis gives it."},
    PromiseRow{"pipelined commands run in order",
               "The commands of one connection on one object take effect in the order in which "
               "they were sent."},
    PromiseRow{"watch sees every change",
               "EXEC does not run if a watched key has changed since WATCH."},
    PromiseRow{"not done is true",
               "A command that was answered with \"not done\" has no effect, even if it was split "
               "among several objects."},
    PromiseRow{"acknowledged writes are read",
               "A read returns the last acknowledged write of its key, or a later one."},
    PromiseRow{
        "a planned stop loses nothing",
        "Without faults, a stop by SIGTERM or a change of members makes no outcome unknown."},
    PromiseRow{"jobs are delivered once",
               "Each element that was pushed to a queue is popped once, or is still in the queue."},
    PromiseRow{"scans are complete and end",
               "KEYS, SCAN and HSCAN return every name that existed throughout, and a scan ends "
               "whichever nodes serve it."},
    PromiseRow{"subscribers get every message",
               "Between healthy nodes, a subscriber gets each message once and in order, or is "
               "disconnected."},
    PromiseRow{"publish follows earlier writes",
               "A subscriber can read what the publisher wrote on the same connection before the "
               "message."},
    PromiseRow{"every node counts all subscribers",
               "Between healthy nodes, the counts of PUBLISH and PUBSUB reflect every SUBSCRIBE "
               "and UNSUBSCRIBE that was confirmed before."},
    PromiseRow{"memory for a connection is bounded",
               "A node pauses or closes a connection whose client does not read."},
    PromiseRow{
        "nothing runs before a login",
        "If the node has a password, it executes no command of a client that has not logged in. "
        "In protected mode, it executes no command from another machine."},
    PromiseRow{"users stay within their rights",
               "A user can do what its role and its key prefixes allow, and nothing else."},
    PromiseRow{"no secret is logged",
               "No node and no paxosctl command prints a password, a hash, a key or a join token."},
    PromiseRow{"a flood keeps no client out",
               "Connections that never log in do not keep out a client that has the password."},
    PromiseRow{"scripts get fresh times and numbers",
               "Successive scripts see increasing times and different random numbers."},
    PromiseRow{"a cut-off node sends clients away",
               "A node without a majority ends blocked commands, and does not claim all slots."},
    PromiseRow{"procedures end",
               "Once the faults are over, each procedure of the operator completes."},
    PromiseRow{"health is true",
               "If `paxosctl health` exits with 0, all members are up, and any one of them may be "
               "stopped."},
    PromiseRow{"readiness is true",
               "/readyz succeeds in a healthy cluster, but not at a node that is starting, is "
               "stopping, has failed or has lost its majority."},
    PromiseRow{"commands do what they say",
               "A command of paxosctl that exits with 0 has done what it reports."},
    PromiseRow{"commands succeed without faults",
               "A valid command of paxosctl succeeds in a healthy cluster."},
    PromiseRow{"backups and exports are complete",
               "A backup, and an export or a recovery from a majority, hold every write that was "
               "acknowledged before they began."},
    PromiseRow{"mistakes are refused",
               "A node that is set up wrongly serves no data, and a message names the cause."},
    PromiseRow{"mistakes are harmless",
               "After a mistake of the operator no client gets old or foreign data, and the "
               "cluster recovers once the mistake is corrected."},
    PromiseRow{"nodes exit only for a reason",
               "A node exits only after a signal, its removal or an error of its disk, and it does "
               "exit after SIGTERM."},
    PromiseRow{"check", "No assertion of the store's own code fails."},
};

}  // namespace

std::vector<std::string> OracleNames() {
  std::vector<std::string> names;
  for (const PromiseRow& row : kPromises) names.emplace_back(row.oracle);
  std::ranges::sort(names);
  return names;
}

std::string_view PromiseOf(std::string_view oracle) {
  for (const PromiseRow& row : kPromises) {
    if (row.oracle == oracle) return row.promise;
  }
  return {};
}

}  // namespace paxosstore::sim
