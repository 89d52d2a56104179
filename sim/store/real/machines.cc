#include "sim/store/real/machines.h"

#include <arpa/inet.h>
#include <fcntl.h>
#include <linux/if_tun.h>
#include <net/if.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <system_error>

#include "core/base/status_macros.h"

namespace paxosstore::sim::real {
namespace {

// The last byte of an address is the number of the node (kClientsHost for the clients).
constexpr char kNetwork[] = "10.99.0.";
constexpr char kInterface[] = "net0";
constexpr char kThisNetwork[] = "/proc/thread-self/ns/net";

absl::Status Error(const std::string& what) {
  return absl::UnavailableError(what + ": " + std::strerror(errno));
}

// Enters a new user namespace whose root is mapped to the current user.
absl::Status BecomeRootInside() {
  const std::string user = std::to_string(::geteuid()), group = std::to_string(::getegid());
  if (::unshare(CLONE_NEWUSER) != 0) return Error("no user namespace");
  std::ofstream("/proc/self/setgroups") << "deny";
  std::ofstream users("/proc/self/uid_map"), groups("/proc/self/gid_map");
  users << "0 " << user << " 1" << std::flush;
  groups << "0 " << group << " 1" << std::flush;
  return users.good() && groups.good() ? absl::OkStatus() : Error("no user namespace");
}

absl::Status LeaveMachine() {
  if (::unshare(CLONE_NEWNS) != 0) {
    RETURN_IF_ERROR(BecomeRootInside());
    if (::unshare(CLONE_NEWNS) != 0) return Error("no mount namespace");
  }
  if (::mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0) {
    return Error("cannot create private mounts");
  }
  return absl::OkStatus();
}

absl::Status Up(int socket, const char* interface) {
  ifreq request{};
  std::strncpy(request.ifr_name, interface, IFNAMSIZ - 1);
  request.ifr_flags = IFF_UP | IFF_RUNNING;
  return ::ioctl(socket, SIOCSIFFLAGS, &request) == 0 ? absl::OkStatus()
                                                      : Error("interface cannot be used");
}

absl::Status Configure(int socket, const std::string& host) {
  ifreq request{};
  std::strncpy(request.ifr_name, kInterface, IFNAMSIZ - 1);
  auto* address = reinterpret_cast<sockaddr_in*>(&request.ifr_addr);
  address->sin_family = AF_INET;
  ::inet_pton(AF_INET, host.c_str(), &address->sin_addr);
  if (::ioctl(socket, SIOCSIFADDR, &request) != 0) return Error("no address for an interface");
  ::inet_pton(AF_INET, "255.255.255.0", &address->sin_addr);
  if (::ioctl(socket, SIOCSIFNETMASK, &request) != 0) return Error("no address for an interface");
  return Up(socket, kInterface);
}

absl::Status MakeInterface(int tun) {
  ifreq request{};
  std::strncpy(request.ifr_name, kInterface, IFNAMSIZ - 1);
  request.ifr_flags = IFF_TUN | IFF_NO_PI;
  return ::ioctl(tun, TUNSETIFF, &request) == 0 ? absl::OkStatus() : Error("/dev/net/tun");
}

// Moves this thread to a new network namespace. Returns its interface.
absl::StatusOr<int> EnterNewNetwork(const std::string& host) {
  if (::unshare(CLONE_NEWNET) != 0) return Error("no network namespace");
  const int socket = ::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  // Bring up loopback first: if a later step fails, the nodes share this namespace and use it.
  absl::Status done = Up(socket, "lo");
  const int interface = ::open("/dev/net/tun", O_RDWR | O_NONBLOCK | O_CLOEXEC);
  if (done.ok() && interface < 0) done = Error("/dev/net/tun");
  if (done.ok()) done = MakeInterface(interface);
  if (done.ok()) done = Configure(socket, host);
  ::close(socket);
  if (!done.ok()) return done;
  return interface;
}

}  // namespace

Machines::~Machines() {
  for (const int network : networks) ::close(network);
  for (const int interface : interfaces) ::close(interface);
}

absl::StatusOr<Machines> MakeMachines(uint32_t nodes) {
  RETURN_IF_ERROR(LeaveMachine());
  Machines machines;
  machines.interfaces.push_back(-1);
  for (uint32_t node = 1; node <= nodes; ++node) {
    machines.hosts.push_back(kNetwork + std::to_string(node));
    ASSIGN_OR_RETURN(const int interface, EnterNewNetwork(machines.hosts.back()));
    machines.interfaces.push_back(interface);
    machines.networks.push_back(::open(kThisNetwork, O_RDONLY | O_CLOEXEC));
  }
  ASSIGN_OR_RETURN(machines.interfaces[0],
                   EnterNewNetwork(kNetwork + std::to_string(kClientsHost)));
  return machines;
}

Machines OneMachine(uint32_t nodes) {
  // The middle bytes come from the process id, so that concurrent runs use different addresses.
  const auto process = static_cast<uint32_t>(::getpid());
  const std::string network = "127." + std::to_string(1 + process / 250 % 250) + "." +
                              std::to_string(1 + process % 250) + ".";
  Machines machines;
  for (uint32_t node = 1; node <= nodes; ++node) {
    machines.hosts.push_back(network + std::to_string(node));
  }
  return machines;
}

absl::Status MountSmallDisk(const std::string& folder, uint64_t bytes) {
  const std::string options = "size=" + std::to_string(bytes);
  if (::mount("tmpfs", folder.c_str(), "tmpfs", 0, options.c_str()) == 0) return absl::OkStatus();
  return Error(folder + ": no disk can be mounted");
}

void ReleaseSmallDisks(const std::string& folder, bool keep) {
  namespace fs = std::filesystem;
  std::error_code ignored;
  for (const fs::directory_entry& node : fs::directory_iterator(folder, ignored)) {
    const fs::path data = node.path() / "data", copy = node.path() / "copy";
    struct stat inside {};
    struct stat outside {};
    if (::stat(data.c_str(), &inside) != 0 || ::stat(node.path().c_str(), &outside) != 0) continue;
    if (inside.st_dev == outside.st_dev) continue;  // no separate disk is mounted here
    if (keep) fs::copy(data, copy, fs::copy_options::recursive, ignored);
    ::umount2(data.c_str(), MNT_DETACH);
    if (!keep) continue;
    fs::remove(data, ignored);
    fs::rename(copy, data, ignored);
  }
}

}  // namespace paxosstore::sim::real
