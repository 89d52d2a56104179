// What all replaced functions of the C library share: deciding whether a call is simulated, giving
// it a duration, and refusing it.
#ifndef PAXOSSTORE_SIM_LIB_POSIX_CALL_H_
#define PAXOSSTORE_SIM_LIB_POSIX_CALL_H_

#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "absl/functional/function_ref.h"
#include "sim/lib/posix/file_system.h"

namespace paxsim::posix {

// Returns the simulated process that makes the current call, or null if the call is real.
Process* Caller();

// Returns the T of the running life of `process`, and makes it from `arguments` at the first call.
template <typename T, typename... Arguments>
T& StateOf(Process& process, Arguments&&... arguments) {
  T* const found = process.Find<T>();
  return found != nullptr ? *found : process.Make<T>(std::forward<Arguments>(arguments)...);
}

// Fails the run, because `call` cannot be simulated. `advice` tells the user what to do instead.
[[noreturn]] void Refuse(std::string_view call, std::string_view advice);

// Returns true if a simulated process calls, and `descriptor` is not a real one.
inline bool IsSimulated(int descriptor) {
  return descriptor >= kFirstDescriptor && Caller() != nullptr;
}

// Returns true for /dev/random and /dev/urandom.
bool IsRandomDevice(const char* path);

enum class Access : bool { kReads, kWrites };
// Returns the path on the caller's simulated disk (see FileSystem) that `path` names, or nullopt if
// it is real. A relative path begins at the descriptor `folder`, which may be AT_FDCWD. Fails the
// run if a process writes to a real path, or if the path belongs to another process or life.
std::optional<std::string> Resolve(const char* call, int folder, const char* path, Access access);

// Returns `result` as the C library does: an error becomes -1 and errno.
Result ToLibc(Result result);

// Performs the I/O call `call` of Caller(), and returns ToLibc of what `effect` returns. On a fiber
// the call takes a random time, before or after its effect. `subject` appears in the trace.
Result Perform(const char* call, std::string_view subject,
               absl::FunctionRef<Result(FileSystem&)> effect);
// Like Perform, for a call on a simulated descriptor.
Result PerformOn(const char* call, int descriptor, absl::FunctionRef<Result(OpenFile&)> effect);

// While an object of this class exists, I/O calls take no time. The C library's streams need this,
// because their locks do not keep out the other fibers of a thread.
class WithoutDelay {
 public:
  WithoutDelay();
  ~WithoutDelay();
  WithoutDelay(const WithoutDelay&) = delete;
  WithoutDelay& operator=(const WithoutDelay&) = delete;
};

}  // namespace paxsim::posix

#endif  // PAXOSSTORE_SIM_LIB_POSIX_CALL_H_
