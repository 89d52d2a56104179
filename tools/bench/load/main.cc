// paxosstore-load: a load generator for RESP servers and etcd. Exit codes: 0 measured, 1 the
// measurement failed or no request completed, 2 bad usage.
#include <cstdio>
#include <string>

#include "tools/bench/load/driver.h"
#include "tools/bench/load/options.h"
#include "tools/bench/load/report.h"

int main(int argc, char** argv) {
  using namespace paxosstore::bench;  // NOLINT(google-build-using-namespace)
  int exit_code = 0;
  const auto options = ParseOptions(argc, argv, exit_code);
  if (!options) return exit_code;
  Driver driver(*options);
  const absl::Status status = driver.Run();
  if (!status.ok()) {
    std::fprintf(stderr, "paxosstore-load: %s\n", std::string(status.message()).c_str());
    return 1;
  }
  const std::string report =
      options->json ? JsonReport(*options, driver) : TextReport(*options, driver);
  std::fputs(report.c_str(), stdout);
  return driver.recorder().completed() > 0 ? 0 : 1;
}
