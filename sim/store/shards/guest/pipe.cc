#include "sim/store/shards/guest/pipe.h"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <string_view>
#include <utility>

#include "core/base/codec.h"

namespace paxosstore::sim {
namespace {

constexpr size_t kLengthBytes = 4;
constexpr size_t kReadBytes = 64 << 10;

}  // namespace

bool Pipe::Write(const google::protobuf::MessageLite& message) {
  const size_t size = message.ByteSizeLong();
  const auto serialize = [&message](char* at) {
    message.SerializeWithCachedSizesToArray(reinterpret_cast<uint8_t*>(at));
  };
  if (boxes_ != nullptr && boxes_->Put(size, serialize)) return true;
  sent_.clear();
  PutFixed32(sent_, static_cast<uint32_t>(size));
  sent_.resize(kLengthBytes + size);
  serialize(sent_.data() + kLengthBytes);
  for (size_t done = 0; done < sent_.size();) {
    const ssize_t written = ::write(out_, sent_.data() + done, sent_.size() - done);
    if (written < 0 && errno == EINTR) continue;
    if (written <= 0) return false;
    done += static_cast<size_t>(written);
  }
  return true;
}

// Makes `bytes` bytes available from `begin_` on.
bool Pipe::Fill(size_t bytes) {
  if (buffer_.size() - begin_ < bytes) {
    buffer_.erase(0, begin_);
    end_ -= std::exchange(begin_, 0);
    buffer_.resize(std::max(buffer_.capacity(), bytes + kReadBytes));
  }
  while (end_ - begin_ < bytes) {
    const ssize_t got = ::read(in_, buffer_.data() + end_, buffer_.size() - end_);
    if (got == 0 || (got < 0 && errno != EINTR)) return false;
    end_ += static_cast<size_t>(std::max<ssize_t>(got, 0));
  }
  return true;
}

bool Pipe::gone() const {
  pollfd end{in_, POLLIN, 0};
  return ::poll(&end, 1, 0) > 0 && (end.revents & POLLIN) == 0;
}

bool Pipe::Read(google::protobuf::MessageLite* message) {
  if (boxes_ != nullptr) {
    const std::string_view bytes = boxes_->Take([this] { return gone(); });
    if (bytes.data() != nullptr) {
      return !bytes.empty() &&
             message->ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
    }
  }
  if (!Fill(kLengthBytes)) return false;
  const size_t size = Decoder(std::string_view(buffer_).substr(begin_)).Fixed32();
  if (!Fill(kLengthBytes + size)) return false;
  const char* const bytes = buffer_.data() + begin_ + kLengthBytes;
  begin_ += kLengthBytes + size;
  if (begin_ == end_) begin_ = end_ = 0;
  return message->ParseFromArray(bytes, static_cast<int>(size));
}

}  // namespace paxosstore::sim
