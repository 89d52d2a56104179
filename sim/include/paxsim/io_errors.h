// Makes single calls to the operating system fail, so that each error path of a program can be
// reached. Each machine has one IoErrors (Simulation::io_errors).
#ifndef PAXSIM_IO_ERRORS_H_
#define PAXSIM_IO_ERRORS_H_

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace paxsim {

// The calls that can fail. A failed kWrite writes a prefix of its bytes, and a failed kSync loses
// pages as with DiskModel::FailNextSyncs. Other failed calls have no effect. The reads and writes
// of a connection fail when the network resets it.
enum class IoCall : uint8_t {
  kRead,
  kSync,
  kOpen,  // This includes the creation of files and directories.
  kWrite,
  kStat,  // This includes File::Size.
  kTruncate,
  kRename,
  kRemove,
  kList,
  kSyncDirectory,
  kListen,
  kAccept,
  kConnect,
  kLookUp,
  kPrint,  // This is a write to the standard output.
};
inline constexpr std::string_view kIoCallNames[] = {
    "read", "sync",           "open",   "write",  "stat",    "truncate", "rename", "remove",
    "list", "directory sync", "listen", "accept", "connect", "look-up",  "print"};
inline constexpr size_t kIoCalls = std::size(kIoCallNames);
constexpr std::string_view ToString(IoCall call) { return kIoCallNames[static_cast<size_t>(call)]; }

class IoErrors {
 public:
  // Holds one number for each IoCall.
  using PerCall = std::array<uint64_t, kIoCalls>;

  // Makes one `call` fail: the next one if `ordinal` is 1, the one after it if it is 2, and so on.
  // This replaces an error of the same call that has not happened yet. It survives restarts.
  void Arm(IoCall call, uint64_t ordinal) {
    failing_[static_cast<size_t>(call)] = calls_[static_cast<size_t>(call)] + ordinal;
  }
  // Cancels the errors that have not happened yet.
  void Clear() { failing_ = {}; }
  // Counts one `call`, and returns true if it has to fail.
  bool Fails(IoCall call) {
    if (++calls_[static_cast<size_t>(call)] != failing_[static_cast<size_t>(call)]) return false;
    ++failed_;
    return true;
  }

  // Returns how many calls of each kind the machine has made.
  const PerCall& calls() const { return calls_; }
  // Returns how many calls this object has made fail.
  uint64_t failed() const { return failed_; }

 private:
  PerCall calls_ = {};
  PerCall failing_ = {};  // A call fails if it brings its count in `calls_` to this number.
  uint64_t failed_ = 0;
};

}  // namespace paxsim

#endif  // PAXSIM_IO_ERRORS_H_
