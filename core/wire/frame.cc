#include "core/wire/frame.h"

#include <algorithm>
#include <cstring>

#include "core/base/check.h"
#include "core/base/codec.h"
#include "core/base/crc32c.h"
#include "core/base/threshold.h"

namespace paxosstore {

namespace {

constexpr auto kBufferBytes = THRESHOLD(kFrameBufferBytes, size_t{64} << 10);
// A buffer that grew past this size for a large frame is released once it is empty.
constexpr auto kBufferKeptMax = THRESHOLD(kKeptFrameBufferBytes, size_t{1} << 20);

// These are the byte offsets of the fields in a frame header.
constexpr size_t kVersionAt = 4;
constexpr size_t kFlagsAt = 6;
constexpr size_t kLengthAt = 8;
constexpr size_t kPayloadCrcAt = 12;
constexpr size_t kHeaderCrcAt = 16;

void Put16(char* at, uint16_t value) {
  at[0] = static_cast<char>(value);
  at[1] = static_cast<char>(value >> 8);
}

uint16_t Get16(const char* at) {
  return static_cast<uint16_t>(static_cast<uint8_t>(at[0]) | static_cast<uint8_t>(at[1]) << 8);
}

uint32_t Get32(const char* at) { return Get16(at) | static_cast<uint32_t>(Get16(at + 2)) << 16; }

// Returns what is wrong with a header, or an empty string. The version is checked before the
// header's checksum, because another version may place the checksum elsewhere.
std::string HeaderFault(const char* header) {
  if (Get32(header) != kFrameMagic) return "bad magic, this is not a frame";
  const uint16_t version = Get16(header + kVersionAt);
  if (version < kHelloProtocolVersion || version > kProtocolVersion) {
    return "protocol version " + std::to_string(version) + ", this node speaks " + SpokenVersions();
  }
  if (Get32(header + kHeaderCrcAt) != Crc32c({header, kHeaderCrcAt})) {
    return "header checksum mismatch";
  }
  if (Get16(header + kFlagsAt) != 0) return "unknown flags";
  if (Get32(header + kLengthAt) > kFramePayloadMax) {
    return "length " + std::to_string(Get32(header + kLengthAt)) + " exceeds the limit of " +
           std::to_string(kFramePayloadMax);
  }
  return {};
}

}  // namespace

std::string SpokenVersions() {
  const std::string newest = std::to_string(kProtocolVersion);
  if (kOldestProtocolVersion == kProtocolVersion) return newest;
  return std::to_string(kOldestProtocolVersion) + " to " + newest;
}

void SealFrame(std::string& frame, size_t start, uint16_t version) {
  CHECK_LE(start + kFrameHeaderBytes, frame.size());
  const size_t length = frame.size() - start - kFrameHeaderBytes;
  CHECK_LE(length, kFramePayloadMax);
  char* header = frame.data() + start;
  StoreFixed32(kFrameMagic, header);
  Put16(header + kVersionAt, version);
  Put16(header + kFlagsAt, 0);
  StoreFixed32(static_cast<uint32_t>(length), header + kLengthAt);
  StoreFixed32(Crc32c({header + kFrameHeaderBytes, length}), header + kPayloadCrcAt);
  StoreFixed32(Crc32c({header, kHeaderCrcAt}), header + kHeaderCrcAt);
}

FrameReader::FrameReader() : buffer_(new char[kBufferBytes]), capacity_(kBufferBytes) {}

std::span<char> FrameReader::Space() {
  if (begin_ == end_) {
    begin_ = end_ = 0;
    if (capacity_ > kBufferKeptMax) {
      buffer_.reset(new char[kBufferBytes]);
      capacity_ = kBufferBytes;
    }
  }
  // The buffer at most doubles, so that the length in a header alone cannot cause a large
  // allocation.
  const size_t held = end_ - begin_;
  if (capacity_ - end_ < kBufferBytes / 4 ||
      CROSSES(kFrameBufferBytes, wanted_ > capacity_ - begin_)) {
    MakeRoom(std::max(held + kBufferBytes / 2, std::min(wanted_, 2 * held)));
  }
  return {buffer_.get() + end_, capacity_ - end_};
}

void FrameReader::MakeRoom(size_t bytes) {
  const size_t held = end_ - begin_;
  if (bytes <= capacity_) {
    if (begin_ == 0) return;
    std::memmove(buffer_.get(), buffer_.get() + begin_, held);
  } else {
    std::unique_ptr<char[]> larger(new char[bytes]);
    std::memcpy(larger.get(), buffer_.get() + begin_, held);
    buffer_ = std::move(larger);
    capacity_ = bytes;
  }
  begin_ = 0;
  end_ = held;
}

void FrameReader::Fill(size_t n) {
  CHECK_LE(n, capacity_ - end_);
  end_ += n;
}

absl::Status FrameReader::Fail(std::string_view what) {
  failed_ = absl::DataLossError("frame at offset " + std::to_string(frame_offset_) + ": " +
                                std::string(what));
  return failed_;
}

absl::StatusOr<std::optional<std::string_view>> FrameReader::Next() {
  if (!failed_.ok()) return failed_;
  const size_t held = end_ - begin_;
  if (held < kFrameHeaderBytes) return std::nullopt;
  const char* header = buffer_.get() + begin_;
  frame_offset_ = offset_;
  if (std::string fault = HeaderFault(header); !fault.empty()) return Fail(fault);
  const size_t length = Get32(header + kLengthAt);
  wanted_ = kFrameHeaderBytes + length;
  if (held < wanted_) return std::nullopt;
  std::string_view payload(header + kFrameHeaderBytes, length);
  if (Get32(header + kPayloadCrcAt) != Crc32c(payload)) return Fail("checksum mismatch");
  begin_ += wanted_;
  offset_ += wanted_;
  wanted_ = 0;
  return payload;
}

}  // namespace paxosstore
