#include "sim/store/shards/guest/shared_boxes.h"

#include <linux/futex.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <ctime>

namespace paxosstore::sim {
namespace {

constexpr size_t kBoxBytes = size_t{1} << 20;
constexpr uint32_t kElsewhere = UINT32_MAX;
// The reader polls the box this many times before it sleeps, which takes about as long as a turn.
// Longer polling would take processor time from other processes.
constexpr int kLooks = 20'000;
constexpr long kSleepNs = 100'000'000;

}  // namespace

struct SharedBoxes::Box {
  std::atomic<uint32_t> put;     // the number of messages put so far
  std::atomic<uint32_t> sleeps;  // nonzero if the reader sleeps or is about to
  uint32_t length;
  char bytes[kBoxBytes];
};

struct SharedBoxes::Memory {
  Box to_guest;
  Box to_simulator;
};

int SharedBoxes::MakeMemory() {
  const int fd = ::memfd_create("paxsim-guest", 0);
  if (fd >= 0 && ::ftruncate(fd, sizeof(Memory)) != 0) {
    ::close(fd);
    return -1;
  }
  return fd;
}

SharedBoxes::SharedBoxes(int fd, End end) {
  void* const mapped = ::mmap(nullptr, sizeof(Memory), PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
  if (mapped == MAP_FAILED) return;
  memory_ = static_cast<Memory*>(mapped);
  const bool simulator = end == End::kSimulator;
  out_ = simulator ? &memory_->to_guest : &memory_->to_simulator;
  in_ = simulator ? &memory_->to_simulator : &memory_->to_guest;
}

SharedBoxes::~SharedBoxes() {
  if (memory_ != nullptr) ::munmap(memory_, sizeof(Memory));
}

bool SharedBoxes::Put(size_t bytes, absl::FunctionRef<void(char*)> fill) {
  const bool fits = bytes <= kBoxBytes;
  out_->length = fits ? static_cast<uint32_t>(bytes) : kElsewhere;
  if (fits) fill(out_->bytes);
  ++out_->put;
  if (out_->sleeps != 0) ::syscall(SYS_futex, &out_->put, FUTEX_WAKE, 1, nullptr, nullptr, 0);
  return fits;
}

void SharedBoxes::Sleep(Box& box, uint32_t seen) {
  const timespec most{0, kSleepNs};
  ++box.sleeps;
  ::syscall(SYS_futex, &box.put, FUTEX_WAIT, seen, &most, nullptr, 0);
  --box.sleeps;
}

std::string_view SharedBoxes::Take(absl::FunctionRef<bool()> gone) {
  for (int looks = 0; in_->put == taken_; ++looks) {
    if (looks < kLooks) continue;
    Sleep(*in_, taken_);
    if (in_->put == taken_ && gone()) return {in_->bytes, 0};
  }
  ++taken_;
  if (in_->length == kElsewhere) return {};
  return {in_->bytes, in_->length};
}

}  // namespace paxosstore::sim
