#include "sim/lib/os/program.h"

#include <boost/process.hpp>
#include <filesystem>
#include <sstream>
#include <system_error>

#include "absl/status/status.h"

namespace paxosstore::paxsim {

namespace fs = std::filesystem;
namespace process = boost::process;

std::string ProgramBeside(std::string_view name) {
  std::error_code error;
  return (fs::read_symlink("/proc/self/exe", error).parent_path() / name).string();
}

absl::StatusOr<ProcessOutcome> RunProgram(const std::string& program,
                                          const std::vector<std::string>& arguments) {
  process::environment environment = boost::this_process::environment();
  // These settings change the contents of uninitialized memory and the heap addresses, even without
  // address randomization. The first is for jemalloc, the others are for the C library.
  environment["MALLOC_CONF"] = "junk:true,tcache:false";
  environment["MALLOC_PERTURB_"] = "165";
  environment["MALLOC_TOP_PAD_"] = "65536";
  std::error_code error;
  process::ipstream stream;
  process::child child(program, process::args = arguments, environment, error,
                       (process::std_out & process::std_err) > stream,
                       process::std_in < process::null);
  if (error) return absl::NotFoundError(program + ": " + error.message());
  std::ostringstream output;
  output << stream.rdbuf();
  child.wait(error);
  if (error) return absl::UnknownError(program + ": " + error.message());
  const int status = child.native_exit_code();
  if (WIFSIGNALED(status)) {
    return absl::UnknownError(program + ": ended by signal " + std::to_string(WTERMSIG(status)));
  }
  return ProcessOutcome{child.exit_code(), output.str()};
}

}  // namespace paxosstore::paxsim
