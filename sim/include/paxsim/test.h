// The header of a simulated test. sim/README.md is the guide.
//
//   PAXSIM_TEST(Suite, Name, {.seeds = 200, .thorough = true}) {  // These are the Options.
//     ... describe nodes, clients, faults and oracles to `sim` ...
//     sim.Run();
//   }
//
// The macro defines a GoogleTest test that runs the body once for each seed, and the scenario
// "Suite.Name" for the commands of paxsim::main. A failed EXPECT or ASSERT in the body, in a node
// or in an oracle fails the run.
#ifndef PAXSIM_TEST_H_
#define PAXSIM_TEST_H_

#include <gtest/gtest-spi.h>
#include <gtest/gtest.h>
#include <paxsim/check.h>
#include <paxsim/detail/guard.h>
#include <paxsim/detail/registry.h>
#include <paxsim/process.h>

#include <exception>
#include <optional>
#include <string>
#include <utility>

namespace paxsim {

// While this object exists, a failed GoogleTest assertion fails the run of `sim` instead of the
// test. The run may be in another process than the test.
class AssertionsFailRun final : public ::testing::ScopedFakeTestPartResultReporter {
 public:
  explicit AssertionsFailRun(Sim* sim) : ScopedFakeTestPartResultReporter(nullptr), sim_(sim) {}

  void ReportTestPartResult(const ::testing::TestPartResult& result) override {
    if (!result.failed()) return;
    const std::string file = result.file_name() == nullptr ? "" : result.file_name();
    sim_->Fail("expectation at " + file.substr(file.rfind('/') + 1) + ":" +
                   std::to_string(result.line_number()),
               result.summary());
  }

 private:
  Sim* const sim_;
};

// Returns a body that runs `body` with AssertionsFailRun.
inline SimBody WithAssertions(SimBody body) {
  return [body = std::move(body)](Sim& sim) {
    AssertionsFailRun assertions(&sim);
    // A long jump out of this function would leave the reporter installed.
    std::exception_ptr thrown;
    const std::optional<Death> death = RunGuarded([&] {
      try {
        body(sim);
      } catch (...) {
        thrown = std::current_exception();
      }
    });
    if (thrown != nullptr) std::rethrow_exception(thrown);
    if (!death.has_value()) return;
    sim.Fail(death->oracle, death->what);
    throw RunEnded(death->oracle);
  };
}

// Converts the last argument of PAXSIM_TEST, which is a braced list, an expression or absent.
inline Options OptionsOfTest(Options options = {}) { return options; }

}  // namespace paxsim

#define PAXSIM_TEST(Suite, Name, ...)                                                             \
  static void PaxsimBody##Suite##Name(::paxsim::Sim& sim);                                        \
  static const ::paxsim::TestCase& kPaxsimTest##Suite##Name =                                     \
      ::paxsim::RegisterTest(#Suite "." #Name, ::paxsim::WithAssertions(PaxsimBody##Suite##Name), \
                             ::paxsim::OptionsOfTest(__VA_ARGS__));                               \
  TEST(Suite, Name) {                                                                             \
    const std::string report = ::paxsim::SearchSeeds(kPaxsimTest##Suite##Name);                   \
    if (!report.empty()) FAIL() << report;                                                        \
  }                                                                                               \
  static void PaxsimBody##Suite##Name(::paxsim::Sim& sim)

#endif  // PAXSIM_TEST_H_
