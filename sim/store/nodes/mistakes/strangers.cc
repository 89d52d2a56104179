#include "sim/store/nodes/mistakes/strangers.h"

#include <algorithm>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/escaping.h"
#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "core/base/codec.h"
#include "core/base/crc32c.h"
#include "core/wire/codec.h"
#include "sim/store/nodes/mistakes/played_peers.h"
#include "sim/store/nodes/mistakes/stranger_handshake.h"
#include "sim/store/oracles/promise.h"
#include "storage/log/file_format.h"

namespace paxosstore::sim {
namespace {

ORACLE_PROMISE(kPortsFollowName, "ports follow their protocols",
               "A node admits a peer exactly if its handshake is right, answers HTTP as "
               "documented, and closes malformed, silent and surplus connections.");

// Returns the first frame of a handshake with one random flaw.
std::string DrawWrongHello(Hello hello, RandomStream& random) {
  std::string frame = FrameOfHello(hello);
  // This function changes a byte of the header (core/wire/README.md), and corrects its checksum.
  const auto with_byte = [&](size_t at, int value) {
    frame[at] = static_cast<char>(value);
    StoreFixed32(Crc32c(std::string_view(frame).substr(0, 16)), &frame[16]);
    return frame;
  };
  const auto with_payload = [&](const std::string& payload) {
    SealFrame(frame.replace(kFrameHeaderBytes, frame.npos, payload), 0, kHelloProtocolVersion);
    return frame;
  };
  const std::function<void()> of_hello[] = {[&] { ++hello.cluster; },
                                            [&] { hello.node = NodeId(0); },
                                            [&] { hello.node = NodeId(1); },
                                            [&] { hello.shard = ShardId(9); },
                                            [&] { hello.speaks_upto = kOldestProtocolVersion - 1; },
                                            [&] { hello.reads_upto = kOldestPeerDataFormat - 1; },
                                            [&] { hello.refusal = "\a"; }};
  const std::function<std::string()> of_frame[] = {
      [&] { return with_byte(0, 'Q'); },
      [&] { return with_byte(4, kHelloProtocolVersion - 1); },
      [&] { return with_byte(4, kProtocolVersion + 1); },
      [&] { return with_byte(6, 1); },
      [&] { return with_byte(11, 16); },
      [&] { return with_byte(12, ~frame[12]); },
      [&] { return with_byte(10, 1) + std::string(17 << 10, 'x'); },
      [&] { return with_payload(""); },
      [&] { return with_payload(frame.substr(kFrameHeaderBytes) + "\xff"); }};
  if (random.Below(2) == 0) return of_frame[random.Below(std::size(of_frame))]();
  of_hello[random.Below(std::size(of_hello))]();
  return FrameOfHello(hello);
}

// Each function that takes a RandomStream makes one visit, and returns what the node has done wrong
// or an empty string.
struct Strangers : VisitContext {
  std::string ShakeHands(RandomStream random) {
    const auto shard = static_cast<uint32_t>(random.Below(setup.shards));
    RawConnection link(loop.get(), {address, static_cast<uint16_t>(kPeerPort + shard)});
    Hello mine{ClusterOfSetup(setup), NodeId(900), ShardId(shard), Incarnation(1), "", 77};
    mine.place = {"127.0.0.1", 100 + shard, 99};
    mine.reads_upto = storage::kDataFormat;
    if (random.Below(2) == 1) mine.speaks_upto = kOldestProtocolVersion;
    if (random.Below(4) != 0) mine.challenge = "a challenge";
    const bool is_wrong = random.Below(2) == 1;
    const std::string frame = is_wrong ? DrawWrongHello(mine, random) : FrameOfHello(mine);
    const std::string step = absl::CHexEscape(frame.substr(0, 100));
    const std::optional<Hello> its = ExchangeHellos(link, frame);
    const bool needs_proof = !mine.challenge.empty() && !setup.keys.empty();
    if (is_wrong || setup.members.size() == 1 || setup.peer_tls == "required" ||
        (!needs_proof && !setup.accepts_unproven)) {
      if (its.has_value() && its->refusal.empty()) return Certain("it accepts the hello " + step);
      // Unread input resets the connection, which may discard the refusal.
      const bool refuses = its.has_value() || frame.size() > 1000;
      return refuses && link.AwaitEnd() ? "" : "it does not refuse the hello " + step;
    }
    if (!its.has_value() || !its->refusal.empty()) return "it does not accept the hello " + step;
    if (its->place != Place{"127.0.0.1", kPeerPort + shard, kClientPort} || its->process == 0 ||
        its->speaks_upto != kProtocolVersion || its->bootstrap.number == 0)
      return Certain("its hello describes it wrongly");
    if (!needs_proof) return "";
    if (!challenges.insert(its->challenge).second) return Certain("it repeats a challenge");
    const std::string& key = setup.keys[random.Below(setup.keys.size())];
    const std::string right = ProofOfKey(key, "dialler", mine, *its),
                      expected = ProofOfKey(key, "listener", mine, *its);
    std::string flipped = right;
    flipped[random.Below(right.size())] ^= 1;
    for (const std::string& proof : {flipped, right + "x", right.substr(0, 8), expected, right}) {
      if (random.Below(2) == 0) mine.proofs.push_back(proof);
    }
    const std::optional<Hello> last = ExchangeHellos(link, FrameOfHello(mine));
    if (!last.has_value()) return "it does not answer a proof";
    if (std::ranges::count(mine.proofs, right) > 0)
      return std::ranges::count(last->proofs, expected) > 0 ? "" : "it does not prove its key";
    if (!last->proofs.empty()) return Certain("it accepts a wrong proof");
    return link.AwaitEnd() ? "" : "it keeps the connection after a wrong proof";
  }

  // Acts as node 3, which the node dials, and then falls silent.
  std::string AnswerDialler(RandomStream random) {
    RawConnection link(loop.get(), kThirdPeerPort);
    const std::optional<Hello> its = AwaitHello(link, Seconds(15));
    if (!its.has_value()) return "it does not try each address of a peer's name";
    Hello mine{its->cluster, NodeId(3), its->shard, Incarnation(1), "", 78};
    mine.reads_upto = storage::kDataFormat;
    bool is_right = setup.accepts_unproven;
    if (!setup.keys.empty() && random.Below(3) != 0) {
      mine.challenge = "a challenge";
      ExchangeHellos(link, FrameOfHello(mine));
      is_right = random.Below(2) == 0;
      mine.proofs = {ProofOfKey(setup.keys.back(), is_right ? "listener" : "dialler", *its, mine)};
    }
    link.Send(FrameOfHello(mine));
    if (!is_right) return link.AwaitEnd() ? "" : "it trusts a listener without a right proof";
    return !link.AwaitEnd(Milliseconds(2500)) && link.AwaitEnd(Seconds(2))
               ? ""
               : "it does not give a silent listener three seconds";
  }

  // Connects as a process, as its successor, as the first process again, and from another address.
  std::string ComeBack(RandomStream) {
    Hello mine{ClusterOfSetup(setup), NodeId(++last_id), ShardId(0), Incarnation(1), ""};
    mine.reads_upto = storage::kDataFormat;
    std::deque<RawConnection> links;
    for (const uint64_t process : {1u, 2u, 1u, 3u}) {
      mine.process = process;
      mine.place = {"127.0.0.1", process == 3 ? 200u : 100u, 99};
      const auto its = ExchangeHellos(links.emplace_back(loop.get(), Endpoint{address, kPeerPort}),
                                      FrameOfHello(mine));
      if (!its.has_value() || its->refusal.empty() != (links.size() <= 2))
        return absl::StrCat("it misjudges connection ", links.size(), " of one node id");
    }
    return links.front().AwaitEnd() ? "" : "it keeps the connection of a replaced process";
  }

  std::string AskHttp(RandomStream random) {
    const auto pick = [&](std::initializer_list<const char*> words) -> std::string {
      return words.begin()[random.Below(words.size())];
    };
    const std::string method = pick({"GET", "GET", "HEAD", "POST"});
    const std::string path = pick({"/healthz", "/healthz?a=b", "/readyz", "/metrics", "/health"});
    const std::string version = pick({"HTTP/1.1", "HTTP/1.1", "HTTP/1.0", "HTTP/2", "HTTP/1.1 x"});
    const std::string line = method + " " + path + " " + version;
    const size_t padding = random.Below(8) == 7 ? 10'000 : random.Below(2000);
    const bool has_served = machine.serves();
    RawConnection link(loop.get(), {address, kMetricsPort});
    link.Send(line + "\r\nCookie: " + std::string(padding, 'x') + "\r\n\r\n");
    if (!link.AwaitEnd(Seconds(5))) return "it keeps the connection after " + line;
    const std::string& got = link.received;
    const auto has_status = [&](const char* status) {
      return got.starts_with(version + " " + status) &&
             got.ends_with("\r\n\r\n") == (method == "HEAD");
    };
    bool is_right = has_status("200");
    if (version.size() != 8 || padding > 8192) {
      is_right = got.empty();
    } else if (method == "POST" || path == "/health") {
      is_right = has_status("404");
    } else if (!path.starts_with("/healthz")) {
      const bool may_succeed =
          machine.serves() && (path == "/metrics" || setup.members.size() == 1);
      is_right = (is_right && may_succeed) || (has_status("503") && !(has_served && may_succeed));
    }
    return is_right ? "" : "it answers " + line + " with " + absl::CHexEscape(got.substr(0, 200));
  }

  // The records are those of the simulator's model of TLS: a type, a length of two bytes, and a
  // body.
  std::string BreakTls(RandomStream random) {
    constexpr char kData = 23;
    if (setup.client_tls == "off" || !machine.serves()) return "";
    const std::string greeting = {kTlsHandshakeRecord, 0, 0}, empty_data = {kData, 0, 0};
    RawConnection link(loop.get(), {address, kClientPort});
    const uint64_t kind = random.Below(4);
    if (kind == 3) {
      const std::string closure = {kTlsAlertRecord, 0, 0};
      const bool quits = random.Below(2) == 0;
      link.Send(greeting + greeting + (quits ? std::string{kData, 0, 6} + "QUIT\r\n" : closure));
      const std::string end = quits ? "+OK\r\n" + closure : closure;
      return link.AwaitEnd() && link.received.ends_with(end) ? "" : "it does not end a TLS session";
    }
    if (kind == 0) {
      link.Send("QUIT\r\n");
      const char* const reply = setup.client_tls == "required" ? "requires TLS" : "+OK";
      return link.AwaitEnd() && absl::StrContains(link.received, reply)
                 ? ""
                 : "it answers plaintext with " + link.received;
    }
    std::string records = kind == 1 ? greeting + empty_data : greeting + greeting;
    while (kind == 2 && records.size() < 80 << 10) records += empty_data;
    link.Send(records);
    return link.AwaitEnd() ? "" : "it tolerates misplaced or endless TLS records";
  }

  // Only a single node has heard from all members, and so may upgrade its data format.
  std::string ReadInfo(RandomStream) {
    if (setup.client_tls == "required" || !machine.serves()) return "";
    RawConnection link(loop.get(), {address, kClientPort});
    link.Send("INFO server\r\nQUIT\r\n");
    link.AwaitEnd();
    std::set<uint32_t> others(setup.members.begin(), setup.members.end());
    others.erase(1);
    const std::string lines = absl::StrCat(
        "\ndata_format:", others.empty() ? storage::kDataFormat : storage::kOldestDataFormat,
        "\r\nnewest_data_format:", storage::kDataFormat,
        "\r\nnewest_data_format_awaits:", absl::StrJoin(others, ","), "\r\n");
    return absl::StrContains(link.received, lines) ? ""
                                                   : "its INFO lacks " + absl::CHexEscape(lines);
  }

  std::string StaySilent(RandomStream random) {
    const bool tries_tls = setup.client_tls != "off" && machine.serves();
    RawConnection peer(loop.get(), {address, kPeerPort}), http(loop.get(), {address, kMetricsPort});
    RawConnection client(loop.get(), {address, kClientPort});
    if (tries_tls && (setup.client_tls == "optional" || random.Below(2) == 0))
      client.Send(std::string(1, kTlsHandshakeRecord));
    if (peer.AwaitEnd(Seconds(2)) || !peer.AwaitEnd(Seconds(3)))
      return "it does not give a peer three seconds for its hello";
    return http.AwaitEnd(Seconds(9)) && (!tries_tls || client.AwaitEnd())
               ? ""
               : "it keeps a silent HTTP or TLS connection";
  }

  std::string Flood(RandomStream random) {
    const bool is_http = random.Below(2) == 0;
    std::deque<RawConnection> links;
    while (links.size() < (is_http ? 20u : 80u))
      links.emplace_back(loop.get(), Endpoint{address, is_http ? kMetricsPort : kPeerPort});
    const auto has_evicted = [&] { return std::ranges::any_of(links, &RawConnection::is_closed); };
    return links.back().Await(has_evicted)
               ? ""
               : absl::StrCat("it keeps ", links.size(), " idle connections");
  }
};

}  // namespace

void VisitAsStrangers(OperatorDesk& desk, Computer& machine, const NodeSetup& setup,
                      RandomStream& random) {
  NodeCluster& cluster = desk.cluster();
  Strangers strangers{{desk, cluster.tally(kPortsFollowName), machine, setup,
                       cluster.addresses().AddressOf(machine.id()), desk.system().NewLoop()}};
  const auto visit = [&](const std::function<std::string(Strangers&, RandomStream)>& make,
                         int count) {
    for (; count > 0; --count) {
      const RandomStream choices = desk.Draw("visit of a stranger");
      // A slow start or a retransmission can delay the node, so most flaws have to recur.
      std::string flaw = make(strangers, choices);
      for (int i = 0; i < 4 && !flaw.empty() && !strangers.is_certain; ++i) {
        desk.Sleep(kReactsWithin);
        flaw = make(strangers, choices);
      }
      cluster.tally(kPortsFollowName).Judged();
      if (!flaw.empty())
        cluster.judge().Fail(kPortsFollowName, "a stranger connects to a node, and " + flaw);
    }
  };
  visit(&Strangers::AskHttp, 2);
  visit(&Strangers::ShakeHands, 8);
  const bool admits_peers =
      setup.members.size() > 1 && (setup.accepts_unproven || !setup.keys.empty());
  if (admits_peers && setup.peer_tls == "off") {
    visit(ExchangeSightings, 1);
    visit(MisleadDialler, 1);
    if (setup.accepts_unproven) visit(&Strangers::ComeBack, 1);
    visit(&Strangers::AnswerDialler, 1);
  }
  if (desk.WaitUntil([&] { return machine.serves(); }, Seconds(5)))
    visit(CompareConnectionCounters, 1);
  if (admits_peers && setup.peer_tls != "required" && setup.members.size() <= 5)
    visit(AnnounceClusterState, 1);
  visit(&Strangers::AskHttp, 3);
  visit(&Strangers::ReadInfo, 1);
  visit(&Strangers::BreakTls, 2);
  // Long silences are rare, because the cluster's heartbeats make them expensive.
  if (random.Below(setup.client_tls == "off" ? 32 : 5) == 1) visit(&Strangers::StaySilent, 1);
  if (random.Below(8) == 1) visit(&Strangers::Flood, 1);
}

}  // namespace paxosstore::sim
