// The operations of clients that do not read their replies.
#include <utility>

#include "absl/strings/str_cat.h"
#include "sim/store/clients/resp/resp_client.h"

namespace paxosstore::sim::resp {
namespace {

ORACLE_PROMISE(kBoundedMemoryName, "memory for a connection is bounded",
               "A node pauses or closes a connection whose client does not read.");

constexpr uint64_t kMebibyte = 1 << 20;
// A node stops reading at 1 MiB of unread replies. The rest allows for the reply that crosses that
// limit, and for a write that is under way.
constexpr uint64_t kPausedBytesMax = 2 * kMebibyte;
constexpr Duration kFillTime = Milliseconds(100);

// Waits for the output buffer of the connection `slow`, whose name is `name`, to fill up. Then
// sends `before` and CLIENT LIST, and reports a failure if the node holds more than `bytes_max` for
// `slow`. Returns early if the exchange on `slow` ends.
void CheckOutput(RespClient& client, const Connection& slow, Queries before,
                 const std::string& name, uint64_t bytes_max) {
  if (!client.Sleep(kFillTime, [&] { return !slow.busy(); })) return;
  before.push_back({{"CLIENT", "LIST"}, "$"});
  const Answers answers = client.Own(slow.node()).ExchangeDuring(slow, std::move(before));
  if (answers.empty()) return;
  client.Check(kBoundedMemoryName, FindExcessOutput(answers.back().reply.text, name, bytes_max));
}

// Asks for 4 MiB of replies and reads none for a while. The node has to pause the connection.
void StallReplies(RespClient& client, Connection& slow, const std::string& name) {
  const bool reads_later = client.Details().Below(4) == 1;
  Manner manner = client.GoodManner();
  manner.read_after = kFillTime * 3;
  slow.Start(Queries(64, {{"EVAL", "return string.rep(string.rep('x', 256), 256)", "0"}, "$"}),
             manner);
  CheckOutput(client, slow, {}, name, kPausedBytesMax);
  if (!reads_later && slow.busy()) slow.Close();
  client.Await([&] { return !slow.busy(); });
}

// Subscribes to 64 patterns that match one channel, and does not read the 4 MiB that two messages
// then become. The node cannot pause the messages, so it has to close the connection.
void StallMessages(RespClient& client, Connection& slow, const std::string& name,
                   uint64_t output_max) {
  Queries queries;
  for (int i = 0; i < 64; ++i)
    queries.push_back({{"PSUBSCRIBE", absl::StrCat(name, "[x", i, "]")}, "*3"});
  Manner manner = client.GoodManner();
  manner.read_after = Seconds(2);
  slow.OnPush([](const model::Reply& reply) { return reply.items.size() == 4; });
  slow.Start(std::move(queries), manner);
  const Query publish = {{"PUBLISH", name + "x", std::string(32 << 10, '.')}, ":"};
  CheckOutput(client, slow, {publish, publish}, name, output_max);
}

}  // namespace

void RunSlowReader(RespClient& client, NodeId node) {
  const std::string name = "resp:slow:" + client.Unique();
  Connection& slow = client.Own(node);
  if (!slow.Ask({{"CLIENT", "SETNAME", name}, "+OK"}).ok() || slow.closed()) return;
  const uint64_t output_max = client.cluster().settings().output_max;
  const bool can_exceed = output_max > 0 && output_max <= 2 * kMebibyte;
  if (can_exceed && client.Details().Below(2) == 1)
    return StallMessages(client, slow, name, output_max);
  StallReplies(client, slow, name);
}

}  // namespace paxosstore::sim::resp
