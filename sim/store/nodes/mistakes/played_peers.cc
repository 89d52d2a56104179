#include "sim/store/nodes/mistakes/played_peers.h"

#include <deque>
#include <map>
#include <optional>
#include <vector>

#include "absl/strings/match.h"
#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_split.h"
#include "sim/store/nodes/mistakes/stranger_handshake.h"
#include "sim/store/nodes/operator/node_requests.h"
#include "storage/log/file_format.h"

namespace paxosstore::sim {
namespace {

Hello HelloOfPlayedPeer(const NodeSetup& setup, uint32_t id) {
  Hello hello{ClusterOfSetup(setup), NodeId(id), ShardId(0), Incarnation(1), "", 79};
  hello.reads_upto = storage::kDataFormat;
  hello.place = {"127.0.0.1", 100, 99};
  return hello;
}

// Returns the Hello of a node with an unused id, and an unused port on the operator's machine.
Hello HelloOfNewNode(VisitContext& visit) {
  Hello hello = HelloOfPlayedPeer(visit.setup, ++visit.last_id);
  hello.place.host = visit.desk.cluster().addresses().AddressOf(visit.desk.machine());
  hello.place.peer_port = 10'000 + visit.last_id;
  return hello;
}

// Performs the dialler's side of a handshake, and returns the node's last Hello.
std::optional<Hello> GreetAsDialler(const NodeSetup& setup, RawConnection& link, Hello mine,
                                    bool knows_key = true) {
  if (!setup.keys.empty()) {
    mine.challenge = "a challenge";
    const std::optional<Hello> its = ExchangeHellos(link, FrameOfHello(mine));
    if (!its.has_value()) return std::nullopt;
    if (knows_key) mine.proofs = {ProofOfKey(setup.keys[0], "dialler", mine, *its)};
  }
  return ExchangeHellos(link, FrameOfHello(mine));
}

// Performs the listener's side of a handshake. Returns false if the node does not dial.
bool GreetAsListener(const NodeSetup& setup, RawConnection& link, Hello mine) {
  const std::optional<Hello> its = AwaitHello(link);
  if (!its.has_value()) return false;
  if (!setup.keys.empty()) {
    mine.challenge = "a challenge";
    ExchangeHellos(link, FrameOfHello(mine));
    mine.proofs = {ProofOfKey(setup.keys[0], "listener", *its, mine)};
  }
  link.Send(FrameOfHello(mine));
  return true;
}

// Returns the node's integer metrics by their names, without the prefix that all names share.
std::map<std::string, int64_t> ScrapeSpareNode(VisitContext& visit) {
  const std::string page = HttpGet(visit.desk, {visit.address, kMetricsPort}, "/metrics");
  std::map<std::string, int64_t> values;
  for (const absl::string_view line : absl::StrSplit(page, '\n')) {
    const std::vector<std::string> words = absl::StrSplit(line, absl::MaxSplits(' ', 1));
    if (int64_t value = 0; words.size() == 2 && absl::SimpleAtoi(words[1], &value))
      values[words[0].substr(words[0].find('_') + 1)] = value;
  }
  return values;
}

// Returns what the node announces about itself. A refused handshake shows that without changing it.
std::optional<Hello> ReadAnnouncedState(VisitContext& visit) {
  RawConnection link(visit.loop.get(), {visit.address, kPeerPort});
  return ExchangeHellos(link, FrameOfHello(HelloOfPlayedPeer(visit.setup, 0)));
}

// Updates `node`, which is what a node announces, for a handshake with the authenticated `peer`.
// Returns whether the node must admit the peer.
bool ModelHandshake(const Hello& peer, bool is_member, Hello& node) {
  constexpr uint32_t kChangeHasBegun = 2, kFirstFormatWithDeclarations = 14;
  if (peer.bootstrap.is_settled) {
    if (!node.bootstrap.is_settled && is_member) node.bootstrap = peer.bootstrap;
    if (node.bootstrap.is_settled && node.bootstrap != peer.bootstrap) return false;
  }
  if (node.declarations == kChangeHasBegun) return peer.reads_upto >= kFirstFormatWithDeclarations;
  if (peer.declarations == kChangeHasBegun) node.declarations = kChangeHasBegun;
  return true;
}

}  // namespace

std::string CompareConnectionCounters(VisitContext& visit, RandomStream random) {
  const std::string admitted = "peer_connects_total", refused = "peer_refusals_total",
                    damaged = "peer_damaged_frames_total",
                    tls_peers = "tls_handshakes_refused_total{port=\"peer\"}",
                    tls_clients = "tls_handshakes_refused_total{port=\"client\"}";
  const NodeSetup& setup = visit.setup;
  std::map<std::string, int64_t> expected = ScrapeSpareNode(visit);
  const auto send = [&](uint16_t port, const std::string& bytes,
                        const std::vector<std::string>& counters) {
    for (uint64_t count = random.Below(3); count > 0; --count) {
      RawConnection link(visit.loop.get(), {visit.address, port});
      link.Send(bytes);
      link.Await([&] { return counters[0] == admitted && !link.received.empty(); });
      for (const std::string& name : counters) ++expected[name];
    }
  };
  const std::string hello = FrameOfHello(HelloOfPlayedPeer(setup, ++visit.last_id));
  if (setup.members.size() > 1 && setup.peer_tls == "required") {
    send(kPeerPort, hello, {refused, tls_peers});
  } else {
    send(kPeerPort, hello,
         {setup.members.size() > 1 && setup.accepts_unproven ? admitted : refused});
  }
  std::string flipped = hello;
  flipped[random.Below(kFrameHeaderBytes + 4)] ^= 1;
  send(kPeerPort, flipped, {damaged});
  const std::string aborted_tls = {kTlsHandshakeRecord, 0, 0, kTlsAlertRecord, 0, 0};
  if (setup.peer_tls != "off") send(kPeerPort, aborted_tls, {tls_peers});
  if (setup.client_tls != "off") send(kClientPort, aborted_tls, {tls_clients});
  if (setup.client_tls == "required") send(kClientPort, "PING\r\n", {tls_clients});
  std::map<std::string, int64_t> found = ScrapeSpareNode(visit);
  for (const std::string& name : {admitted, refused, damaged, tls_peers, tls_clients}) {
    if (found[name] != expected[name])
      return absl::StrCat("its metric ", name, " is ", found[name], " instead of ", expected[name]);
  }
  return "";
}

std::string ExchangeSightings(VisitContext& visit, RandomStream random) {
  const uint16_t protocol = random.Below(2) == 0 ? kProtocolVersion : kOldestProtocolVersion;
  std::deque<RawConnection> to_node, from_node;
  std::vector<Sighting> peers;
  while (peers.size() < 2) {
    Hello mine = HelloOfNewNode(visit);
    mine.speaks_upto = protocol;
    peers.push_back({mine.node, mine.place.host, mine.place.peer_port});
    from_node.emplace_back(visit.loop.get(), static_cast<uint16_t>(mine.place.peer_port));
    to_node.emplace_back(visit.loop.get(), Endpoint{visit.address, kPeerPort});
    GreetAsDialler(visit.setup, to_node.back(), mine);
    if (!GreetAsListener(visit.setup, from_node.back(), mine)) return "it does not dial a new node";
  }
  // The first peer reports a new address of node 2, and perhaps a second process of the other peer.
  const std::string& host = peers[1].host;
  const auto moved_port = static_cast<uint16_t>(HelloOfNewNode(visit).place.peer_port);
  RawConnection moved(visit.loop.get(), moved_port);
  const bool has_twin = random.Below(2) == 1;
  FrameWriter writer;
  writer.AddSightings({{NodeId(2), host, moved_port},
                       {peers[1].node, has_twin ? "10.9.9.9" : host, peers[1].peer_port}});
  std::string frame;
  writer.Take(&frame);
  to_node.front().Send(frame);
  if (!visit.setup.parts.contains("initial_members") && !AwaitHello(moved).has_value())
    return "it does not dial a member at the address that a peer reports";

  if (from_node.front().AwaitEnd()) return "it disconnects from a new node";
  bool is_passed_on = false;
  for (RawConnection& link : from_node) {
    if (link.received.size() >= kFrameHeaderBytes && link.received[4] != protocol)
      return "it does not use the newest protocol that both sides know";
    while (const auto packet = AwaitPacket(link, {})) is_passed_on |= packet->sightings == peers;
  }
  if (!is_passed_on) return "it does not pass the addresses of its peers on";
  if (visit.machine.serves() && (ScrapeSpareNode(visit)["duplicate_nodes"] > 0) != has_twin)
    return "its metric duplicate_nodes is wrong";
  to_node.pop_front();
  return from_node.front().AwaitEnd() ? "" : "it stays connected to a non-member that has left";
}

std::string MisleadDialler(VisitContext& visit, RandomStream random) {
  constexpr void (*kFlaws[])(Hello&) = {
      [](Hello& hello) { ++hello.cluster; },
      [](Hello& hello) { hello.node = NodeId(2); },
      [](Hello& hello) { hello.shard = ShardId(1); },
      [](Hello& hello) { hello.reads_upto = kOldestPeerDataFormat - 1; },
      [](Hello& hello) { hello.refusal = "\a"; },
      [](Hello& hello) { hello.place.host = "10.9.9.9"; }};
  const Hello right = HelloOfNewNode(visit);
  const Instant start = visit.desk.cluster().now();
  RawConnection to_node(visit.loop.get(), {visit.address, kPeerPort});
  for (int attempt = 0; attempt < 5; ++attempt) {
    RawConnection link(visit.loop.get(), static_cast<uint16_t>(right.place.peer_port));
    if (attempt == 0) GreetAsDialler(visit.setup, to_node, right);
    std::string heartbeat(kFrameHeaderBytes, '\0');
    SealFrame(heartbeat, 0, kHelloProtocolVersion);
    to_node.Send(heartbeat);
    if (!link.Await([&] { return !link.received.empty(); }, kReactsWithin * 2))
      return "it does not dial again after a failed handshake";
    Hello mine = right;
    const uint64_t flaw = random.Below(std::size(kFlaws) + 1);
    flaw < std::size(kFlaws) ? kFlaws[flaw](mine) : link.Send(heartbeat);
    GreetAsListener(visit.setup, link, mine);
    if (!link.AwaitEnd()) return absl::StrCat("it trusts a listener with flaw number ", flaw);
  }
  // A node waits at least 5 ms before it redials, and that minimum doubles with each failure.
  return visit.desk.cluster().now() - start < Milliseconds(70)
             ? "it dials again without backing off"
             : "";
}

std::string AnnounceClusterState(VisitContext& visit, RandomStream random) {
  constexpr char kLate[] = "an answer of the node is late";
  std::optional<Hello> expected = ReadAnnouncedState(visit);
  if (visit.tally.ExemptIf(!expected.has_value(), kLate)) return "";
  for (int step = 0; step < 8; ++step) {
    const bool is_member = random.Below(2) == 0;
    const bool knows_key = visit.setup.keys.empty() || random.Below(4) != 0;
    Hello mine = HelloOfPlayedPeer(visit.setup, !is_member ? 899 : random.Below(2) == 0 ? 2 : 3);
    mine.bootstrap = {1 + random.Below(2), random.Below(2) == 0};
    mine.declarations = static_cast<uint32_t>(random.Below(3));
    mine.reads_upto = kOldestPeerDataFormat + static_cast<uint32_t>(random.Below(4));
    RawConnection link(visit.loop.get(), {visit.address, kPeerPort});
    const std::optional<Hello> answer = GreetAsDialler(visit.setup, link, mine, knows_key);
    const std::optional<Hello> found = ReadAnnouncedState(visit);
    if (visit.tally.ExemptIf(!answer.has_value() || !found.has_value(), kLate)) return "";
    const bool is_admitted = knows_key && ModelHandshake(mine, is_member, *expected);
    if (answer->refusal.empty() != is_admitted) {
      return visit.Certain(is_admitted
                               ? "it refuses a valid peer: " + answer->refusal
                               : "it admits a peer with a wrong key, bootstrap id or version");
    }
    if (found->bootstrap != expected->bootstrap || found->declarations != expected->declarations)
      return visit.Certain("it announces a wrong bootstrap id or use of declarations");
    if (!is_admitted || !found->bootstrap.is_settled) continue;
    if (!absl::StrContains(visit.machine.ReadTree(kDataDirectory)["shard-0/OWNER"],
                           absl::StrFormat("founding %016x", found->bootstrap.number)))
      return "it does not store the bootstrap id that it has adopted";
    mine.bootstrap = {3, /*is_settled=*/true};
    link.Send(FrameOfHello(mine));
    if (!link.AwaitEnd()) return "it keeps a peer that announces another bootstrap id later";
  }
  return "";
}

}  // namespace paxosstore::sim
