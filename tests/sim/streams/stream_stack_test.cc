#include "sim/lib/streams/stream_stack.h"

#include <gtest/gtest.h>

#include <memory>
#include <string>

#include "sim/lib/machines/network_faults.h"
#include "tests/sim/streams/stream_machines.h"

namespace paxosstore::sim {
namespace {

using enum absl::StatusCode;

class StreamStackTest : public testing::Test, public StreamMachines {};

TEST_F(StreamStackTest, HalfClosedConnectionCarriesTheAnswer) {
  Establish();
  EXPECT_EQ(ToString(near->remote()), "10.0.0.1:80");
  EXPECT_EQ(far->local(), near->remote());
  EXPECT_EQ(far->remote(), near->local());
  const std::string request(300'000, 'q');
  Awaited<absl::Status> written;
  WriteWhole(*near, request, [&](absl::Status status) {
    near->ShutdownWrite();
    written.Done()(status);
  });
  EXPECT_TRUE(Read(*far).value() == request);
  EXPECT_TRUE(Wait(written).ok());
  EXPECT_EQ(Write(*near, "more").code(), kUnavailable);
  EXPECT_TRUE(Write(*far, "answer").ok());
  far.reset();
  EXPECT_EQ(Read(*near).value(), "answer");
  near.reset();
  simulation.RunFor(Seconds(1));
  EXPECT_EQ(server.stack.connections() + client.stack.connections(), 0u);
}

TEST_F(StreamStackTest, ReportsBadAddresses) {
  EXPECT_EQ(Connect(server.node).status().code(), kUnavailable);
  EXPECT_EQ(Connect(NodeId(9)).status().code(), kDeadlineExceeded);
  EXPECT_EQ(Connect({"name", kPort}).status().code(), kInvalidArgument);
  EXPECT_EQ(client.stack.connections(), 0u);
  EXPECT_EQ(server.streams->Listen("10.0.0.2", kPort).status().code(), kUnavailable);
  EXPECT_NE(server.streams->Listen("10.0.0.1", 0).value()->port(), 0);
  Establish();
  EXPECT_EQ(server.streams->Listen(kAnyAddress, kPort).status().code(), kAlreadyExists);
  listener.reset();
  EXPECT_TRUE(server.streams->Listen(kAnyAddress, kPort).ok());
}

TEST_F(StreamStackTest, ConnectsToItsOwnMachine) {
  listener = client.streams->Listen(kAnyAddress, kPort).value();
  near = Connect(client.node).value();
  far = Accept().value();
  EXPECT_TRUE(Write(*near, "self").ok());
  EXPECT_EQ(Read(*far, 4).value(), "self");
}

TEST_F(StreamStackTest, LoopbackListenerIsReachedOnlyFromItsMachine) {
  listener = client.streams->Listen("localhost", kPort).value();
  EXPECT_EQ(Connect(client.node).status().message(), "Connection refused");
  EXPECT_EQ(listener->TryAccept(), nullptr);
  near = Connect({"127.0.0.1", kPort}).value();
  simulation.RunFor(Seconds(1));
  EXPECT_EQ(listener->TryAccept()->remote().address, "127.0.0.1");
}

TEST_F(StreamStackTest, ReassignedAddressLeadsToItsNewMachine) {
  Establish();
  simulation.addresses().Assign(server.node, "10.0.0.9");
  EXPECT_EQ(Connect(server.node).status().code(), kDeadlineExceeded);
  EXPECT_TRUE(Connect(NodeId(9)).ok());
  EXPECT_TRUE(Write(*near, "old").ok());
  EXPECT_EQ(Read(*far, 3).value(), "old");
}

TEST_F(StreamStackTest, CountsUnreadAndUnacknowledgedBytes) {
  Establish();
  EXPECT_TRUE(Write(*near, "four").ok());
  near->ShutdownWrite();
  EXPECT_EQ(near->unacknowledged_bytes(), 5u);
  simulation.RunFor(Seconds(1));
  EXPECT_EQ(near->unacknowledged_bytes(), 0u);
  EXPECT_EQ(far->unread_bytes(), 4u);
}

TEST_F(StreamStackTest, IdleConnectionCausesNoEvents) {
  Establish();
  EXPECT_TRUE(Write(*near, "x").ok());
  Awaited<absl::StatusOr<std::string>> read;
  ReadSome(*near, 1, read.Done());
  simulation.RunFor(Milliseconds(10));
  EXPECT_EQ(simulation.queue().pending(), 0u);
}

TEST_F(StreamStackTest, CompletionsRunLaterAndAreDroppedWithTheStream) {
  Establish();
  Awaited<absl::Status> written;
  EXPECT_EQ(near->TryWrite("x").value(), 1u);
  near->WaitWritable(written.Done());
  near.reset();
  EXPECT_EQ(Read(*far).value(), "x");
  EXPECT_FALSE(written.ready());
}

TEST_F(StreamStackTest, PausedReaderHoldsTheWriterBackWithoutATimeout) {
  Establish();
  Awaited<absl::StatusOr<std::string>> first;
  ReadSome(*far, 1, first.Done());
  simulation.queue().Pause(server.actor);
  Awaited<absl::Status> written;
  WriteWhole(*near, std::string(200'000, 'x'), written.Done());
  simulation.RunFor(Seconds(100));
  EXPECT_FALSE(written.ready() || first.ready());
  EXPECT_EQ(server.stack.buffered_bytes(), StreamOptions().receive_buffer_bytes);
  EXPECT_EQ(client.stack.buffered_bytes(), StreamOptions().send_buffer_bytes);
  simulation.queue().Resume(server.actor);
  simulation.network().EndSilence(server.node);
  EXPECT_EQ(Wait(first).value(), "x");
  EXPECT_EQ(Read(*far, 199'999).value().size(), 199'999u);
  EXPECT_TRUE(Wait(written).ok());
}

TEST_F(StreamStackTest, KilledProcessSendsItsBufferAndFin) {
  Establish();
  EXPECT_TRUE(Write(*far, std::string(100'000, 'x')).ok());
  server.Kill();
  EXPECT_EQ(Read(*near).value().size(), 100'000u);
  EXPECT_EQ(Connect(server.node).status().code(), kUnavailable);
}

TEST_F(StreamStackTest, KilledProcessWithUnreadBytesResets) {
  Establish();
  EXPECT_TRUE(Write(*near, "unread").ok());
  simulation.RunFor(Seconds(1));
  server.Kill();
  EXPECT_EQ(Read(*near).status().code(), kUnavailable);
}

TEST_F(StreamStackTest, PowerCutLeavesThePeerHalfOpenUntilItSends) {
  Establish();
  server.CutPower();
  server.Start();
  const std::unique_ptr<Stream> old_near = std::move(near);
  Establish();  // This destroys the objects of the dead process, which must have no effect.
  Awaited<absl::StatusOr<std::string>> read;
  ReadSome(*old_near, 1, read.Done());
  simulation.RunFor(Seconds(100));
  EXPECT_FALSE(read.ready());
  EXPECT_TRUE(Write(*old_near, "old").ok());
  EXPECT_EQ(Wait(read).status().code(), kUnavailable);
  EXPECT_TRUE(Write(*near, "new").ok());
  EXPECT_EQ(Read(*far, 3).value(), "new");
}

TEST_F(StreamStackTest, WriteToAMachineWithoutPowerTimesOut) {
  Establish();
  server.CutPower();
  const Instant cut = simulation.now();
  EXPECT_TRUE(Write(*near, "x").ok());
  EXPECT_EQ(Read(*near).status().code(), kDeadlineExceeded);
  EXPECT_GE(simulation.now() - cut, StreamOptions().timeout);
}

TEST_F(StreamStackTest, DeadProcessRunsNoCodeOfAnOutstandingConnect) {
  const auto captured = std::make_shared<bool>(false);
  const auto attempt = client.streams->Connect({DefaultAddress(server.node), kPort},
                                               [captured](StreamOr) { *captured = true; });
  client.Kill();
  simulation.RunFor(Seconds(1));
  EXPECT_FALSE(*captured);
  EXPECT_EQ(captured.use_count(), 2);
}

TEST_F(StreamStackTest, ResetFailsBothEnds) {
  Establish();
  near->Reset();
  EXPECT_EQ(Write(*near, "x").code(), kUnavailable);
  EXPECT_EQ(Read(*far).status().code(), kUnavailable);
}

TEST_F(StreamStackTest, ResetOfOneLinkFailsBothEnds) {
  Establish();
  simulation.network().ResetConnection(client.node, server.node);
  EXPECT_EQ(Read(*near).status().code(), kUnavailable);
  EXPECT_EQ(Read(*far).status().code(), kUnavailable);
}

TEST_F(StreamStackTest, ShortPartitionOnlyDelays) {
  Establish();
  SetLinkCut(simulation, client.node, server.node, true);
  EXPECT_TRUE(Write(*near, "late").ok());
  simulation.RunFor(Seconds(10));
  simulation.HealNetwork();
  EXPECT_EQ(Read(*far, 4).value(), "late");
}

TEST_F(StreamStackTest, BandwidthLimitsTheBytes) {
  Establish();
  simulation.network().SetBandwidth(client.node, server.node, 100'000);
  EXPECT_TRUE(Write(*near, std::string(50'000, 'x')).ok());
  EXPECT_EQ(Read(*far, 50'000).value().size(), 50'000u);
  EXPECT_GE(simulation.now(), Instant() + Milliseconds(500));
}

TEST(StreamBacklogTest, FullBacklogDelaysAConnection) {
  StreamMachines m(1, {.backlog = 1});
  m.listener = m.server.streams->Listen(m.kAnyAddress, m.kPort).value();
  m.near = m.Connect(m.server.node).value();
  Awaited<StreamMachines::StreamOr> second;
  const auto attempt =
      m.client.streams->Connect({DefaultAddress(m.server.node), m.kPort}, second.Done());
  m.simulation.RunFor(Seconds(5));
  EXPECT_FALSE(second.ready());
  m.far = m.Accept().value();
  const std::unique_ptr<Stream> unaccepted = m.Wait(second).value();
  m.listener.reset();
  EXPECT_EQ(m.Read(*unaccepted).status().code(), kUnavailable);
}

TEST(StreamSplitTest, ReadsAreSplitUnlessTheChoiceIsCalm) {
  for (const bool calm : {false, true}) {
    StreamMachines m;
    if (calm) m.simulation.decisions().Restrict({"stream split", {}});
    m.Establish();
    int splits = 0;
    for (int i = 0; i < 50; ++i) {
      ASSERT_TRUE(m.Write(*m.near, std::string(100, 'x')).ok());
      Awaited<absl::StatusOr<std::string>> read;
      ReadSome(*m.far, 100, read.Done());
      if (m.Wait(read).value().size() < 100) ++splits;
    }
    EXPECT_EQ(splits == 0, calm);
  }
}

}  // namespace
}  // namespace paxosstore::sim
