// The suite of stream_conformance.h over real sockets on loopback, and the signals of a real
// process.
#include <csignal>
#include <functional>

#include "net/system/real_system.h"
#include "tests/conformance/stream_conformance.h"

namespace paxosstore {
namespace {

struct RealProcess {
  static void Run(const std::function<void(System&)>& test) { test(net::RealSystem()); }
};

INSTANTIATE_TYPED_TEST_SUITE_P(Tcp, StreamConformance, RealProcess);

TEST(RealSystem, EachStopSignalReachesTheLoop) {
  System& system = net::RealSystem();
  const std::unique_ptr<EventLoop> loop = system.NewLoop();
  std::vector<Signal> received;
  const auto watch = system.WatchSignals(*loop, [&](Signal signal) {
    received.push_back(signal);
    loop->Stop();
  });
  for (const int number : {SIGTERM, SIGINT}) {
    const auto sender = system.StartThread([number] { std::raise(number); });
    loop->Run();
  }
  EXPECT_EQ(received, (std::vector{Signal::kTerminate, Signal::kInterrupt}));
}

}  // namespace
}  // namespace paxosstore
