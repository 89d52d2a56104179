// Properties of a connection that carries bytes in both directions under all network faults.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>

#include "tests/sim/streams/stream_machines.h"

namespace paxosstore::sim {
namespace {

constexpr size_t kTransferBytes = 6000;

// Writes `sends` in pieces, and expects to read `expects`. Then it ends its stream, and waits for
// the end of the peer's stream.
struct TransferEnd {
  void WriteMore() {
    if (written == sends.size()) return ShutDownIfComplete();
    const std::string piece = sends.substr(written, 1 + random->Below(1500));
    WriteWhole(*stream, piece, [this, size = piece.size()](absl::Status status) {
      if (!status.ok()) return error.Update(status);
      written += size;
      WriteMore();
    });
  }
  void ReadMore() {
    const size_t limit = 1 + random->Below(600);
    ReadSome(*stream, limit, [this, limit](absl::StatusOr<std::string> bytes) {
      if (!bytes.ok()) return error.Update(bytes.status());
      EXPECT_LE(bytes->size(), limit);
      EXPECT_TRUE(expects.compare(read, bytes->size(), *bytes) == 0) << "at byte " << read;
      read += bytes->size();
      ended = bytes->empty();
      if (ended) {
        EXPECT_EQ(read, expects.size());
        return;
      }
      ShutDownIfComplete();
      ReadMore();
    });
  }
  void ShutDownIfComplete() {
    if (written == sends.size() && read == expects.size()) stream->ShutdownWrite();
  }
  // A half-open end learns of the failure only when it sends something.
  void SendIfHalfOpen() {
    if (!error.ok() || read == expects.size()) return;
    stream->TryWrite("?").IgnoreError();
  }

  RandomStream* random;
  Stream* stream;
  std::string sends, expects;
  size_t written = 0, read = 0;
  bool ended = false;
  absl::Status error = {};
};

// Starts one random fault. Only `fatal` faults may break a connection.
void DisturbStreams(StreamMachines& m, RandomStream& random, bool fatal) {
  NetworkModel& network = m.simulation.network();
  const bool up = random.Chance({1, 2});
  const StreamMachine& from = up ? m.client : m.server;
  const NodeId to = up ? m.server.node : m.client.node;
  switch (random.Below(fatal ? 9 : 6)) {
    case 0:
      return network.SetBlocked(from.node, to, true);
    case 1:
      return network.UnblockAll();
    case 2:
      return network.SetExtraLatency(from.node, to, random.Between({}, Milliseconds(400)));
    case 3:
      return network.SetBandwidth(from.node, to, 1000 + random.Below(10'000));
    case 4:
      return from.queue->Pause(from.actor);
    case 5:
      return from.queue->Resume(from.actor);
    case 6:
      return network.ResetConnection(from.node, to);
    case 7:
      return network.SetCorruption({1, 50});
    default:
      network.SetBlocked(from.node, to, true);
      m.simulation.RunFor(Seconds(70));
  }
}

struct TransferOutcome {
  bool complete;
  uint64_t hash;
};

TransferOutcome TransferUnderFaults(uint64_t seed, bool fatal) {
  SCOPED_TRACE("seed " + std::to_string(seed));
  RandomStream random(seed, nullptr);
  const StreamOptions options{.send_buffer_bytes = 100 + random.Below(2000),
                              .receive_buffer_bytes = 100 + random.Below(2000),
                              .segment_bytes = 50 + random.Below(500),
                              .timeout = Seconds(60)};
  StreamMachines m(seed, options);
  m.simulation.SetAllLinks({.latency = {Milliseconds(1), Milliseconds(40), {}, {}},
                            .loss = {random.Below(3), 10},
                            .duplicate = {1, 5},
                            .reorder = {1, 5},
                            .reorder_delay_max = Milliseconds(500)});
  m.Establish();
  std::string up, down;
  for (size_t i = 0; i < kTransferBytes; ++i) {
    const uint64_t bits = random.Next();
    up += static_cast<char>(bits);
    down += static_cast<char>(bits >> 8);
  }
  TransferEnd ends[] = {{&random, m.near.get(), up, down}, {&random, m.far.get(), down, up}};
  for (TransferEnd& end : ends) {
    end.WriteMore();
    end.ReadMore();
  }
  const auto exceeds_buffers = [&] {
    return std::max(m.client.stack.buffered_bytes(), m.server.stack.buffered_bytes()) >
           options.send_buffer_bytes + options.receive_buffer_bytes;
  };
  for (int i = 0; i < 6; ++i) {
    const Instant next = m.simulation.now() + random.Between({}, Seconds(2));
    EXPECT_FALSE(m.simulation.RunUntil(exceeds_buffers, next - m.simulation.now()));
    m.simulation.RunTo(next);
    DisturbStreams(m, random, fatal);
  }
  m.simulation.HealNetwork();
  m.simulation.queue().Resume(m.client.actor);
  m.simulation.queue().Resume(m.server.actor);
  EXPECT_FALSE(m.simulation.RunUntil(exceeds_buffers, Seconds(200)));
  EXPECT_EQ(m.simulation.queue().pending(), 0u);
  for (TransferEnd& end : ends) end.SendIfHalfOpen();
  m.simulation.RunFor(Seconds(200));
  for (const TransferEnd& end : ends) EXPECT_TRUE(end.read == kTransferBytes || !end.error.ok());
  m.near.reset();
  m.far.reset();
  m.listener.reset();
  m.simulation.RunFor(Seconds(200));
  EXPECT_EQ(m.client.stack.connections() + m.server.stack.connections(), 0u);
  return {ends[0].ended && ends[1].ended, m.simulation.hash().value()};
}

TEST(StreamFaultsTest, EverythingArrivesDespiteTransientFaults) {
  for (uint64_t seed = 1; seed <= 150; ++seed) {
    EXPECT_TRUE(TransferUnderFaults(seed, false).complete) << "seed " << seed;
  }
}

TEST(StreamFaultsTest, EachEndReadsEverythingOrAPrefixAndAnError) {
  int complete = 0;
  for (uint64_t seed = 1; seed <= 150; ++seed) complete += TransferUnderFaults(seed, true).complete;
  EXPECT_GT(complete, 10);
  EXPECT_LT(complete, 140);
}

TEST(StreamFaultsTest, EqualSeedsGiveEqualRuns) {
  for (uint64_t seed = 1; seed <= 5; ++seed) {
    const uint64_t hash = TransferUnderFaults(seed, true).hash;
    EXPECT_EQ(TransferUnderFaults(seed, true).hash, hash);
    EXPECT_NE(TransferUnderFaults(seed + 1, true).hash, hash);
  }
}

}  // namespace
}  // namespace paxosstore::sim
