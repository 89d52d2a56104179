#include "sim/store/real/calibrate/recorded_device.h"

#define FUSE_USE_VERSION 31
#include <fuse3/fuse.h>
#include <sys/stat.h>
#include <sys/statvfs.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

namespace paxosstore::sim::calibrate {

struct DeviceEvent {
  bool flush = false;
  uint64_t offset = 0;
  std::string bytes;
};

struct Recording {
  std::string folder;
  fuse* session = nullptr;
  std::thread server;

  mutable std::mutex mutex;  // guards the rest
  std::string content;
  std::string begun_with;  // the content at Begin
  std::vector<DeviceEvent> events;
  bool ignores_flushes = false;
};

namespace {

constexpr char kFile[] = "/device";
constexpr uint64_t kSectorBytes = 512;

// Applies none, all, or some sectors of a write that was not flushed.
void ApplyByChance(const DeviceEvent& write, sim::RandomStream& random, std::string* content) {
  const uint64_t draw = random.Below(5);
  if (draw < 2) return;
  for (uint64_t at = 0; at < write.bytes.size(); at += kSectorBytes) {
    if (draw == 4 && random.Chance({1, 2})) continue;
    const uint64_t length = std::min(kSectorBytes, write.bytes.size() - at);
    content->replace(write.offset + at, length, write.bytes, at, length);
  }
}

Recording* Served() { return static_cast<Recording*>(fuse_get_context()->private_data); }

int GetAttributes(const char* path, struct stat* attributes, fuse_file_info*) {
  std::memset(attributes, 0, sizeof(*attributes));
  if (std::strcmp(path, "/") == 0) {
    attributes->st_mode = S_IFDIR | 0700;
    attributes->st_nlink = 2;
    return 0;
  }
  if (std::strcmp(path, kFile) != 0) return -ENOENT;
  attributes->st_mode = S_IFREG | 0600;
  attributes->st_nlink = 1;
  attributes->st_size = static_cast<off_t>(Served()->content.size());
  return 0;
}

int Open(const char* path, fuse_file_info*) { return std::strcmp(path, kFile) == 0 ? 0 : -ENOENT; }

int Read(const char*, char* out, size_t size, off_t offset, fuse_file_info*) {
  Recording& device = *Served();
  const std::lock_guard<std::mutex> lock(device.mutex);
  const auto from = static_cast<uint64_t>(offset);
  if (from >= device.content.size()) return 0;
  return static_cast<int>(device.content.copy(out, size, from));
}

int Write(const char*, const char* bytes, size_t size, off_t offset, fuse_file_info*) {
  Recording& device = *Served();
  const std::lock_guard<std::mutex> lock(device.mutex);
  const auto from = static_cast<uint64_t>(offset);
  if (from + size > device.content.size()) return -ENOSPC;
  device.content.replace(from, size, bytes, size);
  device.events.push_back({false, from, std::string(bytes, size)});
  return static_cast<int>(size);
}

int Sync(const char*, int, fuse_file_info*) {
  Recording& device = *Served();
  const std::lock_guard<std::mutex> lock(device.mutex);
  if (!device.ignores_flushes) device.events.push_back({true, 0, {}});
  return 0;
}

}  // namespace

absl::StatusOr<std::unique_ptr<RecordedDevice>> RecordedDevice::Mount(std::string folder,
                                                                      uint64_t bytes) {
  auto recording = std::make_unique<Recording>();
  recording->folder = std::move(folder);
  recording->content.resize(bytes);
  fuse_operations operations{};
  operations.getattr = GetAttributes;
  operations.open = Open;
  operations.read = Read;
  operations.write = Write;
  operations.fsync = Sync;
  char name[] = "paxsim";
  char* words[] = {name, nullptr};
  fuse_args arguments = FUSE_ARGS_INIT(1, words);
  recording->session = fuse_new(&arguments, &operations, sizeof(operations), recording.get());
  fuse_opt_free_args(&arguments);
  if (recording->session == nullptr ||
      fuse_mount(recording->session, recording->folder.c_str()) != 0) {
    if (recording->session != nullptr) fuse_destroy(recording->session);
    return absl::UnavailableError("FUSE cannot be used: " + std::string(std::strerror(errno)));
  }
  recording->server = std::thread([session = recording->session] { fuse_loop(session); });
  return std::unique_ptr<RecordedDevice>(new RecordedDevice(std::move(recording)));
}

RecordedDevice::RecordedDevice(std::unique_ptr<Recording> recording)
    : recording_(std::move(recording)) {}

// The server thread ends after its next request. Only then may the descriptor that it reads be
// closed.
RecordedDevice::~RecordedDevice() {
  fuse_exit(recording_->session);
  std::thread waker([this] {
    struct statvfs ignored;
    // Returns at the latest when the file system is unmounted.
    statvfs(recording_->folder.c_str(), &ignored);
  });
  recording_->server.join();
  fuse_unmount(recording_->session);
  waker.join();
  fuse_destroy(recording_->session);
}

std::string RecordedDevice::path() const { return recording_->folder + kFile; }

void RecordedDevice::Begin() {
  const std::lock_guard<std::mutex> lock(recording_->mutex);
  recording_->begun_with = recording_->content;
  recording_->events.clear();
}

uint64_t RecordedDevice::position() const {
  const std::lock_guard<std::mutex> lock(recording_->mutex);
  return recording_->events.size();
}

void RecordedDevice::IgnoreFlushes() {
  const std::lock_guard<std::mutex> lock(recording_->mutex);
  recording_->ignores_flushes = true;
}

std::string RecordedDevice::AfterPowerCut(uint64_t position, sim::RandomStream& random) const {
  const std::lock_guard<std::mutex> lock(recording_->mutex);
  uint64_t flushed = position;
  while (flushed > 0 && !recording_->events[flushed - 1].flush) --flushed;
  std::string content = recording_->begun_with;
  for (uint64_t i = 0; i < position; ++i) {
    const DeviceEvent& event = recording_->events[i];
    if (i < flushed) {
      content.replace(event.offset, event.bytes.size(), event.bytes);
    } else {
      ApplyByChance(event, random, &content);
    }
  }
  return content;
}

}  // namespace paxosstore::sim::calibrate
