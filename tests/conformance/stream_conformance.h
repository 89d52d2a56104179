// The contract of paxsim/runtime/stream.h as a type-parameterized suite. To test an implementation,
// instantiate the suite with a type that has this function, which calls `test` in a process:
//
//   static void Run(const std::function<void(System&)>& test);
//
// If the type also has `static TlsFiles Files()`, the connection of each test uses TLS.
#ifndef PAXOSSTORE_TESTS_CONFORMANCE_STREAM_CONFORMANCE_H_
#define PAXOSSTORE_TESTS_CONFORMANCE_STREAM_CONFORMANCE_H_

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "tests/conformance/stream_trial.h"

namespace paxosstore {

template <typename World>
class StreamConformance : public testing::Test {
 protected:
  static void Try(void (*test)(StreamTrial&)) {
    World::Run([test](System& system) {
      StreamTrial trial(system);
      if constexpr (requires { World::Files(); }) trial.UseTls(World::Files());
      test(trial);
    });
  }
};
TYPED_TEST_SUITE_P(StreamConformance);

TYPED_TEST_P(StreamConformance, BothEndsKnowTheAddresses) {
  this->Try([](StreamTrial& t) {
    EXPECT_EQ(t.dialled->remote(), (Endpoint{StreamTrial::kHost, t.listener->port()}));
    EXPECT_EQ(t.accepted->local(), t.dialled->remote());
    EXPECT_EQ(t.accepted->remote(), t.dialled->local());
  });
}

TYPED_TEST_P(StreamConformance, TheEndComesAfterAllBytesAndStays) {
  this->Try([](StreamTrial& t) {
    ASSERT_EQ(t.dialled->TryWrite("hello").value_or(0), 5u);
    t.dialled.reset();
    EXPECT_TRUE(t.RunUntil([&] { return t.HasUnread(5); }));
    EXPECT_EQ(t.Read(*t.accepted, 1).value_or("failed"), "h");
    EXPECT_EQ(t.ReadToEnd(*t.accepted).value_or("failed"), "ello");
    EXPECT_EQ(t.Read(*t.accepted).value_or("failed"), "");
    EXPECT_FALSE(t.accepted->broken());
  });
}

TYPED_TEST_P(StreamConformance, ReadingGoesOnAfterShutdownWrite) {
  this->Try([](StreamTrial& t) {
    t.dialled->ShutdownWrite();
    EXPECT_FALSE(t.dialled->TryWrite("late").ok());
    EXPECT_EQ(t.ReadToEnd(*t.accepted).value_or("failed"), "");
    ASSERT_EQ(t.accepted->TryWrite("reply").value_or(0), 5u);
    EXPECT_TRUE(t.RunUntil([&] { return t.accepted->unacknowledged_bytes() == 0; }));
    t.accepted.reset();
    EXPECT_EQ(t.ReadToEnd(*t.dialled).value_or("failed"), "reply");
    EXPECT_FALSE(t.dialled->broken());
  });
}

TYPED_TEST_P(StreamConformance, APeerThatDoesNotReadStopsTheWriter) {
  this->Try([](StreamTrial& t) {
    std::string sent;
    for (size_t written = 1; written > 0;) {
      ASSERT_LT(sent.size(), size_t{256} << 20);
      const std::string chunk = std::to_string(sent.size()) + std::string(100'000, 'x');
      written = t.dialled->TryWrite(chunk).value();
      sent.append(chunk, 0, written);
    }
    bool writable = false;
    t.dialled->WaitWritable([&](absl::Status status) {
      EXPECT_TRUE(status.ok()) << status;
      writable = true;
      t.dialled->ShutdownWrite();
    });
    EXPECT_FALSE(writable);
    EXPECT_TRUE(t.ReadToEnd(*t.accepted).value_or("failed") == sent);
    EXPECT_TRUE(writable);
  });
}

TYPED_TEST_P(StreamConformance, AFullSendBufferIsDeliveredAfterDestruction) {
  this->Try([](StreamTrial& t) {
    size_t sent = 0;
    while (const size_t written = t.dialled->TryWrite(std::string(100'000, 'x')).value())
      sent += written;
    EXPECT_GT(t.dialled->unacknowledged_bytes(), 0u);
    t.dialled.reset();
    EXPECT_EQ(t.ReadToEnd(*t.accepted).value_or("failed").size(), sent);
  });
}

TYPED_TEST_P(StreamConformance, AResetFailsBothEndsForGood) {
  this->Try([](StreamTrial& t) {
    char byte;
    const auto outstanding = t.Await<size_t>([&](auto done) {
      t.dialled->Read({&byte, 1}, std::move(done));
      t.dialled->Reset();
    });
    EXPECT_FALSE(outstanding.ok());
    EXPECT_FALSE(t.Read(*t.dialled).ok());
    EXPECT_FALSE(t.dialled->TryWrite("x").ok());
    EXPECT_TRUE(t.RunUntil([&] { return t.accepted->broken(); }));
    for (int i = 0; i < 2; ++i) {
      EXPECT_TRUE(absl::IsUnavailable(t.Read(*t.accepted).status()));
      EXPECT_TRUE(absl::IsUnavailable(t.accepted->TryWrite("x").status()));
      EXPECT_TRUE(t.accepted->broken());
    }
  });
}

TYPED_TEST_P(StreamConformance, WritingToAClosedEndResetsTheConnection) {
  this->Try([](StreamTrial& t) {
    t.accepted.reset();
    EXPECT_TRUE(t.RunUntil([&] { return !t.dialled->TryWrite("x").ok(); }));
    EXPECT_TRUE(t.dialled->broken());
  });
}

// The operations can complete at once, so an implementation may already have queued them.
TYPED_TEST_P(StreamConformance, NothingCompletesAfterItsObjectIsDestroyed) {
  this->Try([](StreamTrial& t) {
    const auto waiting = t.Connect(t.listener->port());
    ASSERT_EQ(t.dialled->TryWrite("x").value_or(0), 1u);
    ASSERT_TRUE(t.RunUntil([&] { return t.HasUnread(1); }));
    auto token = std::make_shared<int>();
    const auto never = [&token] { return [token](auto) { ADD_FAILURE() << "a completion ran"; }; };
    char byte;
    t.accepted->Read({&byte, 1}, never());
    t.accepted->WaitWritable(never());
    t.accepted.reset();
    t.listener->Accept(never());
    t.loop->streams().Connect({StreamTrial::kHost, t.listener->port()}, never()).reset();
    t.listener.reset();
    t.loop->streams().LookUp("localhost", never()).reset();
    t.RunFor(Milliseconds(50));
    EXPECT_TRUE(t.RunUntil([&] { return token.use_count() == 1; }));
  });
}

TYPED_TEST_P(StreamConformance, TheBufferOfADestroyedStreamIsLeftAlone) {
  this->Try([](StreamTrial& t) {
    char byte = '-';
    t.accepted->Read({&byte, 1}, [](auto) { ADD_FAILURE() << "a completion ran"; });
    ASSERT_EQ(t.dialled->TryWrite("x").value_or(0), 1u);
    t.accepted.reset();
    t.RunFor(Milliseconds(50));
    EXPECT_EQ(byte, '-');
  });
}

TYPED_TEST_P(StreamConformance, ACompletionMayDestroyItsObject) {
  this->Try([](StreamTrial& t) {
    char byte;
    std::unique_ptr<Pending> connect, look_up;
    t.accepted->Read({&byte, 1}, [&](auto) { t.accepted.reset(); });
    t.dialled.reset();
    t.listener->Accept([&](auto) { t.listener.reset(); });
    connect = t.loop->streams().Connect({StreamTrial::kHost, t.listener->port()},
                                        [&](auto) { connect.reset(); });
    look_up = t.loop->streams().LookUp("localhost", [&](auto) { look_up.reset(); });
    EXPECT_TRUE(t.RunUntil([&] { return !t.accepted && !t.listener && !connect && !look_up; }));
  });
}

TYPED_TEST_P(StreamConformance, APortBelongsToItsListenerWhileThatExists) {
  this->Try([](StreamTrial& t) {
    const uint16_t port = t.listener->port();
    const absl::Status taken = t.loop->streams().Listen(StreamTrial::kHost, port).status();
    EXPECT_TRUE(absl::IsAlreadyExists(taken)) << taken;
    t.listener.reset();
    EXPECT_EQ(t.Connect(port).status(), absl::UnavailableError("Connection refused"));
    EXPECT_TRUE(t.loop->streams().Listen(StreamTrial::kHost, port).ok());
  });
}

TYPED_TEST_P(StreamConformance, ConnectionsWaitToBeAcceptedOrAreReset) {
  this->Try([](StreamTrial& t) {
    EXPECT_EQ(t.listener->TryAccept(), nullptr);
    const auto first = t.Connect(t.listener->port()).value();
    std::unique_ptr<Stream> taken;
    ASSERT_TRUE(t.RunUntil([&] { return (taken = t.listener->TryAccept()) != nullptr; }));
    EXPECT_EQ(taken->remote(), first->local());
    const auto second = t.Connect(t.listener->port()).value();
    t.RunFor(Milliseconds(50));
    t.listener.reset();
    EXPECT_TRUE(absl::IsUnavailable(t.Read(*second).status()));
  });
}

TYPED_TEST_P(StreamConformance, LocalhostIsFound) {
  this->Try([](StreamTrial& t) {
    std::unique_ptr<Pending> pending;
    const auto found = t.Await<std::vector<std::string>>(
        [&](auto done) { pending = t.loop->streams().LookUp("localhost", std::move(done)); });
    ASSERT_TRUE(found.ok()) << found.status();
    EXPECT_THAT(*found, testing::Contains("127.0.0.1"));
  });
}

TYPED_TEST_P(StreamConformance, AnAdoptedStreamCompletesOnItsNewLoop) {
  this->Try([](StreamTrial& t) {
    StreamTrial other(t.system);
    ASSERT_EQ(t.dialled->TryWrite("before ").value_or(0), 7u);
    t.loop->Post([&] { other.accepted = other.loop->streams().Adopt(std::move(t.accepted)); });
    ASSERT_TRUE(t.RunUntil([&] { return t.accepted == nullptr; }));
    ASSERT_EQ(t.dialled->TryWrite("after").value_or(0), 5u);
    t.dialled->ShutdownWrite();
    EXPECT_EQ(other.ReadToEnd(*other.accepted).value_or("failed"), "before after");
    EXPECT_EQ(other.accepted->remote(), t.dialled->local());
  });
}

REGISTER_TYPED_TEST_SUITE_P(StreamConformance, BothEndsKnowTheAddresses,
                            TheEndComesAfterAllBytesAndStays, ReadingGoesOnAfterShutdownWrite,
                            APeerThatDoesNotReadStopsTheWriter,
                            AFullSendBufferIsDeliveredAfterDestruction, AResetFailsBothEndsForGood,
                            WritingToAClosedEndResetsTheConnection,
                            NothingCompletesAfterItsObjectIsDestroyed,
                            TheBufferOfADestroyedStreamIsLeftAlone, ACompletionMayDestroyItsObject,
                            APortBelongsToItsListenerWhileThatExists,
                            ConnectionsWaitToBeAcceptedOrAreReset, LocalhostIsFound,
                            AnAdoptedStreamCompletesOnItsNewLoop);

}  // namespace paxosstore

#endif  // PAXOSSTORE_TESTS_CONFORMANCE_STREAM_CONFORMANCE_H_
