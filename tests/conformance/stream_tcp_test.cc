// The suite of stream_conformance.h over real sockets on loopback, and the signals of a real
// process.
#include <csignal>
#include <functional>

#include "net/system/real_system.h"
#include "tests/conformance/stream_conformance.h"
#include "tests/conformance/test_certificates.h"

namespace paxosstore {
namespace {

struct RealProcess {
  static void Run(const std::function<void(System&)>& test) { test(net::RealSystem()); }
};

INSTANTIATE_TYPED_TEST_SUITE_P(Tcp, StreamConformance, RealProcess);

struct RealTls : RealProcess {
  static TlsFiles Files() { return TestAuthority().Issue(); }
};

INSTANTIATE_TYPED_TEST_SUITE_P(OpenSsl, StreamConformance, RealTls);

TEST(OpenSsl, UnusableFilesAreRefusedWithTheReason) {
  using testing::StartsWith;
  const TestAuthority authority;
  const auto error = [](const TlsFiles& files) {
    return std::string(net::RealSystem().NewTlsContext(files).status().message());
  };
  EXPECT_THAT(error(authority.Issue({.until_day = -1})),
              StartsWith("node.crt: the certificate has expired"));
  EXPECT_THAT(error(authority.Issue({.from_day = 1})),
              StartsWith("node.crt: the certificate is not yet valid"));
  EXPECT_THAT(error(authority.Issue({.purposes = "serverAuth"})),
              StartsWith("node.crt: the certificate is for another purpose"));
  const TlsFiles own = authority.Issue(), foreign = TestAuthority("other").Issue();
  EXPECT_EQ(
      error({own.certificate, foreign.key}),
      "node.key: the key does not belong to the certificate, which must come first in its file");
  EXPECT_EQ(error({own.certificate, own.key, foreign.authorities, true}),
            "node.crt: the certificate is not signed by a trusted CA, or its file lacks the "
            "intermediate certificates");
  for (const auto file : {&TlsFiles::certificate, &TlsFiles::key, &TlsFiles::authorities}) {
    for (const size_t size : {0, 60}) {
      TlsFiles damaged = own;
      (damaged.*file).text.resize(size);
      EXPECT_THAT(error(damaged), StartsWith((own.*file).name + ": expected"));
    }
  }
  TlsFiles bundle = own;
  bundle.authorities.text += foreign.authorities.text;
  EXPECT_EQ(error(bundle), "");
  bundle.authorities.text.resize(bundle.authorities.text.size() - 60);
  EXPECT_THAT(error(bundle), StartsWith("ca.crt: expected"));
}

TEST(RealSystem, EachSignalReachesTheLoop) {
  System& system = net::RealSystem();
  const std::unique_ptr<EventLoop> loop = system.NewLoop();
  std::vector<Signal> received;
  const auto watch = system.WatchSignals(*loop, [&](Signal signal) {
    received.push_back(signal);
    loop->Stop();
  });
  for (const int number : {SIGTERM, SIGINT, SIGHUP}) {
    const auto sender = system.StartThread([number] { std::raise(number); });
    loop->Run();
  }
  EXPECT_EQ(received, (std::vector{Signal::kTerminate, Signal::kInterrupt, Signal::kHangup}));
}

}  // namespace
}  // namespace paxosstore
