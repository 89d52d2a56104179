// The suite of stream_conformance.h in a process of a simulated machine.
#include <paxsim/computer.h>
#include <paxsim/simulation.h>

#include <functional>

#include "sim/store/library.h"
#include "tests/conformance/stream_conformance.h"

namespace paxosstore {
namespace {

struct SimulatedProcess {
  static void Run(const std::function<void(System&)>& test) {
    for (uint64_t seed = 1; seed <= 5; ++seed) {
      SCOPED_TRACE(seed);
      bool returned = false;
      sim::Simulation simulation(seed, {}, {});
      const NodeId machine = simulation.AddNode();
      sim::Computer computer(&simulation, machine, "machine");
      computer.set_command({"test", [&](System& system, const std::vector<std::string>&) {
                              test(system);
                              returned = true;
                              return 0;
                            }});
      simulation.Start(machine);
      EXPECT_TRUE(simulation.RunUntil([&] { return returned && !computer.busy(); }, Seconds(600)));
    }
  }
};

INSTANTIATE_TYPED_TEST_SUITE_P(Sim, StreamConformance, SimulatedProcess);

struct SimulatedTls : SimulatedProcess {
  static TlsFiles Files() {
    return {{"node.crt", sim::SimCertificate{"ca", "key", "uri"}.Text()},
            {"node.key", "key"},
            {"ca.crt", "ca"},
            true};
  }
};

INSTANTIATE_TYPED_TEST_SUITE_P(SimTls, StreamConformance, SimulatedTls);

// Puts TLS over the accepted end only, and returns what a Read there yields within a minute.
std::string ReadAtTlsServer(System& system, const std::string& refusal, const std::string& sent) {
  StreamTrial t(system);
  t.tls = system.NewTlsContext(SimulatedTls::Files()).value();
  char byte;
  net::TlsStream server(std::move(t.accepted), t.loop.get(),
                        {[&] { return t.tls->NewServer(false); }, refusal});
  std::string result = "nothing";
  server.Read({&byte, 1}, [&](absl::StatusOr<size_t> size) {
    result = size.ok() ? std::string(&byte, *size) : std::string(size.status().message());
  });
  for (std::string_view rest = sent; !rest.empty() && result == "nothing";
       t.RunFor(Milliseconds(10)))
    rest.remove_prefix(t.dialled->TryWrite(rest).value());
  t.RunFor(Seconds(60));
  return result;
}

TEST(TlsStream, AServerLimitsIdleAndHostileClients) {
  SimulatedProcess::Run([](System& system) {
    using testing::HasSubstr;
    const std::string record(1, kTlsHandshakeRecord);
    EXPECT_EQ(ReadAtTlsServer(system, "", "PING"), "P");
    EXPECT_EQ(ReadAtTlsServer(system, "", ""), "nothing");
    EXPECT_THAT(ReadAtTlsServer(system, "no", "PING"), HasSubstr("does not use TLS"));
    EXPECT_THAT(ReadAtTlsServer(system, "no", ""), HasSubstr("in time"));
    EXPECT_THAT(ReadAtTlsServer(system, "", record), HasSubstr("in time"));
    EXPECT_THAT(ReadAtTlsServer(system, "", record + std::string(70'000, '\xff')),
                HasSubstr("without data"));
  });
}

TEST(TlsStream, OnlyALimitedNumberOfDestroyedStreamsKeepTheirSockets) {
  SimulatedProcess::Run([](System& system) {
    constexpr int kMax = net::TlsStream::kLingeringStreamsMax;
    for (const int others : {kMax - 1, kMax}) {
      const auto lingering = std::make_shared<std::atomic<int>>(others);
      StreamTrial t(system);
      t.UseTls(SimulatedTls::Files(), lingering);
      while (t.accepted->TryWrite(std::string(10'000, 'x')).value() > 0) t.RunFor(Milliseconds(10));
      t.accepted.reset();
      t.RunFor(Seconds(1));
      EXPECT_EQ(*lingering, kMax);
      EXPECT_EQ(t.ReadToEnd(*t.dialled).ok(), others < kMax);
      EXPECT_EQ(*lingering, others);
    }
  });
}

}  // namespace
}  // namespace paxosstore
