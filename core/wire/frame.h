// Frames: the form of packets in a byte stream between two nodes. core/wire/README.md has the byte
// map.
//
// Invariants: damage anywhere in a frame is detected before any of its content is used. An
// incomplete frame waits for the rest. Memory grows with the bytes that have arrived, not with the
// length in a header.
#ifndef PAXOSSTORE_CORE_WIRE_FRAME_H_
#define PAXOSSTORE_CORE_WIRE_FRAME_H_

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "absl/status/status.h"
#include "absl/status/statusor.h"

namespace paxosstore {

// The first four bytes of every frame, which read "PSX1" in the stream.
inline constexpr uint32_t kFrameMagic = 0x31585350;
// The newest and the oldest protocol version that this build supports. The handshake finds the
// newest one that both ends know, and each frame names the version in which it is written.
inline constexpr uint16_t kProtocolVersion = 9;
inline constexpr uint16_t kOldestProtocolVersion = 7;
// The version that a frame names until the peer's Hello has arrived. It is the same in all
// releases, so that any two of them can exchange a Hello or a refusal.
inline constexpr uint16_t kHelloProtocolVersion = 4;
// The first protocol version that has WaiterNotice.
inline constexpr uint16_t kProtocolOfWaiters = 8;
// Returns the supported protocol versions as text, such as "7" or "7 to 9".
std::string SpokenVersions();
inline constexpr size_t kFrameHeaderBytes = 20;
// The maximum size of a frame's payload in bytes. Writers and readers reject longer payloads.
inline constexpr size_t kFramePayloadMax = size_t{256} << 20;

// Fills in the header of the frame that starts at `frame[start]`. The frame consists of
// kFrameHeaderBytes of placeholder, followed by the payload up to the end of the string. REQUIRES:
// the payload is at most kFramePayloadMax long.
void SealFrame(std::string& frame, size_t start, uint16_t version = kProtocolVersion);

// Splits a received byte stream into frames, verifies them, and returns their payloads. Usage:
//
//   size_t n = read(fd, reader.Space().data(), reader.Space().size());
//   reader.Fill(n);
//   for (;;) { next = reader.Next(); ... }   // until it has no payload or an error
class FrameReader {
 public:
  FrameReader();

  // Returns the buffer into which the caller should read the next bytes of the stream; it is never
  // empty. Invalidates the payloads that Next() has returned.
  std::span<char> Space();
  // Notifies the reader that the caller has written `n` bytes to the start of Space(). REQUIRES: n
  // <= Space().size().
  void Fill(size_t n);

  // Returns the next complete payload as a view that is valid until the next Space(), or nullopt if
  // more bytes are needed. An error names the frame's offset in the stream. After an error the
  // stream cannot be read further, and every call returns the same error.
  absl::StatusOr<std::optional<std::string_view>> Next();

  // Returns the byte offset in the stream of the frame that Next() last returned or rejected.
  uint64_t frame_offset() const { return frame_offset_; }

 private:
  absl::Status Fail(std::string_view what);
  void MakeRoom(size_t bytes);

  std::unique_ptr<char[]> buffer_;
  size_t capacity_;
  size_t begin_ = 0;     // offset in `buffer_` of the first unconsumed byte
  size_t end_ = 0;       // offset in `buffer_` of the end of the received bytes
  size_t wanted_ = 0;    // size of the next frame in bytes; 0 if not known yet
  uint64_t offset_ = 0;  // offset in the whole stream of the first unconsumed byte
  uint64_t frame_offset_ = 0;
  absl::Status failed_;
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_WIRE_FRAME_H_
