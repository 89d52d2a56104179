// The functions of the C library that open, flush and close a FILE. A simulated FILE is a real one
// (fopencookie) whose system calls are simulated, so fprintf and its kin need no replacement.
#include <fcntl.h>
#include <paxsim/detail/guard.h>
#include <paxsim/sim.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <deque>

#include "sim/lib/posix/call.h"
#include "sim/lib/posix/libc.h"

namespace paxsim::posix {
namespace {

// Identifies the descriptor of a stream. It outlives the process, as the stream does.
struct StreamCookie {
  int descriptor;
  NodeId node;
  const void* life;
};

// The open streams of one life, in the order of their creation.
struct OpenStreams : std::vector<FILE*> {};

// Returns true if the stream belongs to the caller. The C library also flushes the streams of ended
// lives, at the latest at exit; their buffers must be lost.
bool IsOwn(const StreamCookie& cookie) {
  if (Caller() != nullptr && Caller()->life_id() == cookie.life) return true;
  Sim* const sim = Sim::Current();
  if (sim != nullptr && cookie.node.value() <= sim->nodes().size() &&
      sim->node(cookie.node).life_id() == cookie.life) {
    Die("misuse", "a FILE of " + sim->node(cookie.node).name() +
                      " was used or flushed by code that does not run on that node");
  }
  return false;
}

Result OnStream(void* opaque, absl::FunctionRef<Result(int descriptor)> call) {
  const StreamCookie& cookie = *static_cast<StreamCookie*>(opaque);
  if (!IsOwn(cookie)) return ToLibc(-EBADF);
  const WithoutDelay without_delay;
  return call(cookie.descriptor);
}

constexpr cookie_io_functions_t kStreamFunctions = {
    .read = [](void* cookie, char* out, size_t size) -> ssize_t {
      return OnStream(cookie, [&](int fd) { return ::read(fd, out, size); });
    },
    .write = [](void* cookie, const char* bytes, size_t size) -> ssize_t {
      // The C library takes a short count as an error, whose reason must be in errno.
      size_t done = 0;
      while (done < size) {
        const Result count =
            OnStream(cookie, [&](int fd) { return ::write(fd, bytes + done, size - done); });
        if (count <= 0) break;
        done += static_cast<size_t>(count);
      }
      return static_cast<ssize_t>(done);
    },
    .seek =
        [](void* cookie, off64_t* offset, int whence) {
          *offset = OnStream(cookie, [&](int fd) { return ::lseek(fd, *offset, whence); });
          return *offset < 0 ? -1 : 0;
        },
    .close =
        [](void* cookie) {
          return static_cast<int>(OnStream(cookie, [](int fd) { return ::close(fd); }));
        }};

// Returns the flags of open for a mode of fopen, or -1 if the mode is invalid.
int FlagsOfMode(std::string_view mode) {
  mode = mode.substr(0, mode.find(','));
  const auto has = [mode](char letter) { return mode.find(letter) != std::string_view::npos; };
  if (mode.starts_with('r')) return has('+') ? O_RDWR : O_RDONLY;
  if (!mode.starts_with('w') && !mode.starts_with('a')) return -1;
  return (has('+') ? O_RDWR : O_WRONLY) | O_CREAT | (mode[0] == 'w' ? O_TRUNC : O_APPEND) |
         (has('x') ? O_EXCL : 0);
}

// The system calls of a stream take no time (WithoutDelay), so fflush and fclose take it
// afterwards.
int TakeTime(const char* call, int result) {
  Perform(call, "a stream", [](FileSystem&) { return 0; });
  return result;
}

}  // namespace

LIBC(FILE*, fdopen, int fd, const char* mode) {
  if (!IsSimulated(fd)) return REAL(fdopen)(fd, mode);
  Process& process = *Caller();
  const std::shared_ptr<OpenFile> file = FileSystem::Of(process).Find(fd);
  if (file == nullptr) return errno = EBADF, nullptr;
  const int flags = FlagsOfMode(mode), access = flags & O_ACCMODE;
  if (flags < 0 || (access != O_RDONLY && !file->writable()) ||
      (access != O_WRONLY && !file->readable())) {
    return errno = EINVAL, nullptr;
  }
  if ((flags & O_APPEND) != 0) file->set_appends(true);
  if ((flags & O_APPEND) != 0 && access == O_WRONLY) file->Seek(0, SEEK_END);
  const char plain_mode[] = {mode[0], access == O_RDWR ? '+' : '\0', '\0'};
  StreamCookie& cookie = StateOf<std::deque<StreamCookie>>(process).emplace_back(
      StreamCookie{fd, process.id(), process.life_id()});
  FILE* const stream = fopencookie(&cookie, plain_mode, kStreamFunctions);
  stream->_fileno = fd;  // This is what fileno returns. std::fstream does its I/O on it.
  StateOf<OpenStreams>(process).push_back(stream);
  return stream;
}

LIBC(FILE*, fopen, const char* path, const char* mode) {
  const int flags = FlagsOfMode(mode);
  const Access access = flags == O_RDONLY ? Access::kReads : Access::kWrites;
  const bool is_device = Caller() != nullptr && IsRandomDevice(path);
  if (flags < 0 || (!is_device && !Resolve("fopen", AT_FDCWD, path, access).has_value())) {
    return REAL(fopen)(path, mode);
  }
  const int fd = ::open(path, flags, 0666);
  return fd < 0 ? nullptr : paxsim_fdopen(fd, mode);
}
LIBC_ALIAS(fopen64, fopen);

LIBC(int, fflush, FILE* stream) {
  if (Caller() == nullptr || (stream != nullptr && !IsSimulated(stream->_fileno))) {
    return REAL(fflush)(stream);
  }
  if (stream != nullptr) return TakeTime("fflush", REAL(fflush)(stream));
  // The C library would also flush the streams of the other simulated processes.
  int result = REAL(fflush)(stdout);
  for (FILE* const own : OpenStreams(StateOf<OpenStreams>(*Caller()))) result |= REAL(fflush)(own);
  return TakeTime("fflush", result);
}

LIBC(int, fclose, FILE* stream) {
  if (Caller() == nullptr || std::erase(StateOf<OpenStreams>(*Caller()), stream) == 0) {
    return REAL(fclose)(stream);
  }
  return TakeTime("fclose", REAL(fclose)(stream));
}

}  // namespace paxsim::posix
