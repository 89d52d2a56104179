#include "net/client/etcd_session.h"

#include <nghttp2/nghttp2.h>

#include <cstdint>
#include <iterator>
#include <utility>

namespace paxosstore::net {
namespace {

constexpr uint32_t kWindow = 1 << 20;
constexpr uint32_t kStreams = 1000;
// A gRPC message begins with a flag for compression and its length in four big-endian bytes.
constexpr size_t kGrpcPrefix = 5;

std::string GrpcPrefix(size_t length) {
  std::string prefix(kGrpcPrefix, '\0');
  for (size_t i = kGrpcPrefix; --i > 0; length >>= 8) prefix[i] = static_cast<char>(length);
  return prefix;
}

nghttp2_nv Header(std::string_view name, std::string_view value) {
  // nghttp2 copies these strings, and does not write through the pointers.
  return {reinterpret_cast<uint8_t*>(const_cast<char*>(name.data())),
          reinterpret_cast<uint8_t*>(const_cast<char*>(value.data())), name.size(), value.size(),
          NGHTTP2_NV_FLAG_NONE};
}

std::string_view View(const uint8_t* bytes, size_t size) {
  return {reinterpret_cast<const char*>(bytes), size};
}

}  // namespace

// One call, and the callbacks with which nghttp2 advances it.
struct EtcdSession::Stream {
  std::list<Stream>::iterator position;  // in EtcdSession::streams_
  Done done;
  std::string body;
  size_t sent = 0;
  std::string reply, status, message;

  absl::StatusOr<std::string> Result(uint32_t error) const {
    if (error != 0) return absl::UnknownError(nghttp2_http2_strerror(error));
    if (status != "0") return absl::UnknownError("status " + status + ": " + message);
    if (reply.size() < kGrpcPrefix || !reply.starts_with(GrpcPrefix(reply.size() - kGrpcPrefix))) {
      return absl::UnknownError("(wrong answer) not one gRPC message");
    }
    return reply.substr(kGrpcPrefix);
  }

  static Stream* Of(nghttp2_session* session, int32_t id) {
    return static_cast<Stream*>(nghttp2_session_get_stream_user_data(session, id));
  }

  static ssize_t ReadBody(nghttp2_session*, int32_t, uint8_t* to, size_t size, uint32_t* flags,
                          nghttp2_data_source* source, void*) {
    auto* stream = static_cast<Stream*>(source->ptr);
    const size_t n = stream->body.copy(reinterpret_cast<char*>(to), size, stream->sent);
    stream->sent += n;
    if (stream->sent == stream->body.size()) *flags |= NGHTTP2_DATA_FLAG_EOF;
    return static_cast<ssize_t>(n);
  }

  static int OnHeader(nghttp2_session* session, const nghttp2_frame* frame, const uint8_t* name,
                      size_t name_size, const uint8_t* value, size_t value_size, uint8_t, void*) {
    Stream* stream = Of(session, frame->hd.stream_id);
    if (stream == nullptr) return 0;
    if (View(name, name_size) == "grpc-status") stream->status = View(value, value_size);
    if (View(name, name_size) == "grpc-message") stream->message = View(value, value_size);
    return 0;
  }

  static int OnData(nghttp2_session* session, uint8_t, int32_t id, const uint8_t* bytes,
                    size_t size, void*) {
    if (Stream* stream = Of(session, id)) stream->reply += View(bytes, size);
    return 0;
  }

  static int OnClose(nghttp2_session* session, int32_t id, uint32_t error, void* self) {
    Stream* stream = Of(session, id);
    if (stream == nullptr) return 0;
    stream->done(stream->Result(error));
    static_cast<EtcdSession*>(self)->streams_.erase(stream->position);
    return 0;
  }
};

EtcdSession::EtcdSession() {
  nghttp2_session_callbacks* callbacks = nullptr;
  nghttp2_session_callbacks_new(&callbacks);
  nghttp2_session_callbacks_set_on_header_callback(callbacks, &Stream::OnHeader);
  nghttp2_session_callbacks_set_on_data_chunk_recv_callback(callbacks, &Stream::OnData);
  nghttp2_session_callbacks_set_on_stream_close_callback(callbacks, &Stream::OnClose);
  nghttp2_session_client_new(&session_, callbacks, this);
  nghttp2_session_callbacks_del(callbacks);
  const nghttp2_settings_entry settings[] = {{NGHTTP2_SETTINGS_ENABLE_PUSH, 0},
                                             {NGHTTP2_SETTINGS_MAX_CONCURRENT_STREAMS, kStreams},
                                             {NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE, kWindow}};
  nghttp2_submit_settings(session_, NGHTTP2_FLAG_NONE, settings, std::size(settings));
  nghttp2_session_set_local_window_size(session_, NGHTTP2_FLAG_NONE, 0, kWindow);
}

EtcdSession::~EtcdSession() { nghttp2_session_del(session_); }

void EtcdSession::Call(std::string_view method, const google::protobuf::MessageLite& request,
                       Done done) {
  Stream& stream = streams_.emplace_back();
  stream.position = std::prev(streams_.end());
  stream.done = std::move(done);
  stream.body = GrpcPrefix(request.ByteSizeLong());
  request.AppendToString(&stream.body);
  const std::string path = "/etcdserverpb.KV/" + std::string(method);
  const nghttp2_nv headers[] = {Header(":method", "POST"),
                                Header(":scheme", "http"),
                                Header(":path", path),
                                Header(":authority", "etcd"),
                                Header("content-type", "application/grpc"),
                                Header("te", "trailers")};
  const nghttp2_data_provider body{{.ptr = &stream}, &Stream::ReadBody};
  nghttp2_submit_request(session_, nullptr, headers, std::size(headers), &body, &stream);
}

void EtcdSession::Drain(std::string& out) {
  const uint8_t* bytes = nullptr;
  for (ssize_t size; (size = nghttp2_session_mem_send(session_, &bytes)) > 0;) {
    out += View(bytes, static_cast<size_t>(size));
  }
}

absl::Status EtcdSession::Take(std::string_view bytes) {
  const ssize_t taken = nghttp2_session_mem_recv(
      session_, reinterpret_cast<const uint8_t*>(bytes.data()), bytes.size());
  if (taken < 0) return absl::DataLossError(nghttp2_strerror(static_cast<int>(taken)));
  return absl::OkStatus();
}

}  // namespace paxosstore::net
