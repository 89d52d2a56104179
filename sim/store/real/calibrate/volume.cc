#include "sim/store/real/calibrate/volume.h"

#include <fcntl.h>
#include <linux/loop.h>
#include <paxsim/os.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <vector>

#include "core/base/status_macros.h"
#include "sim/store/library.h"

namespace paxosstore::sim::calibrate {
namespace {

absl::Status Error(const std::string& what) {
  return absl::UnavailableError(what + ": " + std::strerror(errno));
}

class Descriptor {
 public:
  Descriptor(const std::string& path, int flags) : fd_(::open(path.c_str(), flags | O_CLOEXEC)) {}
  ~Descriptor() {
    if (fd_ >= 0) ::close(fd_);
  }
  Descriptor(const Descriptor&) = delete;
  Descriptor& operator=(const Descriptor&) = delete;
  int get() const { return fd_; }

 private:
  const int fd_;
};

// The number of attempts to get a loop device. Another process may take a free device first.
constexpr int kAttempts = 100;

// Returns mkfs flags that disable discards and lazy initialization, which would change the disk at
// unpredictable times.
std::vector<std::string> MakingFlags(const std::string& type) {
  if (type == "ext4") {
    return {"-q", "-F", "-b", "4096", "-E", "nodiscard,lazy_itable_init=0,lazy_journal_init=0"};
  }
  if (type == "xfs") return {"-q", "-f", "-K"};
  return {"-q", "-f", "-K"};
}

}  // namespace

absl::Status LeaveMountsOfMachine() {
  if (::unshare(CLONE_NEWNS) != 0 ||
      ::mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0) {
    return Error("this needs root privileges: cannot create private mounts");
  }
  return absl::OkStatus();
}

absl::Status MakeFileSystem(const std::string& type, const std::string& file) {
  const std::string program = "/sbin/mkfs." + type;
  if (::access(program.c_str(), X_OK) != 0) {
    return absl::UnavailableError("no " + program +
                                  ": Debian has it in e2fsprogs (ext4), xfsprogs or btrfs-progs");
  }
  std::vector<std::string> arguments = MakingFlags(type);
  arguments.push_back(file);
  ASSIGN_OR_RETURN(const ProcessOutcome made, RunProgram(program, arguments));
  if (made.exit_code == 0) return absl::OkStatus();
  return absl::UnavailableError("mkfs." + type + ": " + made.output);
}

absl::StatusOr<std::unique_ptr<Volume>> Volume::Mount(const std::string& type,
                                                      const std::string& file,
                                                      const std::string& at) {
  const Descriptor control("/dev/loop-control", O_RDWR);
  const Descriptor backing(file, O_RDWR);
  if (control.get() < 0) return Error("no loop devices");
  if (backing.get() < 0) return Error(file);
  for (int attempt = 0; attempt < kAttempts; ++attempt) {
    const int number = ::ioctl(control.get(), LOOP_CTL_GET_FREE);
    if (number < 0) return Error("no free loop device");
    const std::string path = "/dev/loop" + std::to_string(number);
    const Descriptor device(path, O_RDWR);
    loop_config config{};
    config.fd = static_cast<uint32_t>(backing.get());
    config.info.lo_flags = LO_FLAGS_AUTOCLEAR;  // frees the device after its last use
    if (device.get() < 0) return Error(path);
    if (::ioctl(device.get(), LOOP_CONFIGURE, &config) != 0) {
      if (errno == EBUSY) continue;
      return Error(path);
    }
    if (::mount(path.c_str(), at.c_str(), type.c_str(), 0, nullptr) != 0) {
      return Error("a file system of type " + type + " cannot be mounted");
    }
    return std::unique_ptr<Volume>(new Volume(at));
  }
  return absl::UnavailableError("no free loop device");
}

Volume::~Volume() { ::umount2(at_.c_str(), 0); }

void Volume::SyncAll() const {
  const Descriptor folder(at_, O_RDONLY | O_DIRECTORY);
  ::syncfs(folder.get());
}

}  // namespace paxosstore::sim::calibrate
