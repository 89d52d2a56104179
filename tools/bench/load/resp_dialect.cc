// The RESP dialect sends GET, SET and INCR in the Redis protocol.
#include <array>
#include <deque>
#include <span>

#include "net/resp/reply_parser.h"
#include "net/resp/request_writer.h"
#include "tools/bench/load/dialect.h"

namespace paxosstore::bench {
namespace {

using model::Reply;

class RespDialect final : public Dialect {
 public:
  explicit RespDialect(Values& values) : values_(values) {}

  void Open(std::string&) override {}

  void Ask(LoadRequest request, std::string& out) override {
    const bool sets = request.op == LoadOp::kSet;
    words_[0] = sets ? "SET" : request.op == LoadOp::kGet ? "GET" : "INCR";
    words_[1].clear();
    AppendKey(request, words_[1]);
    if (sets) words_[2] = values_.Next();
    net::AppendRequest(std::span(words_).first(sets ? 3 : 2), out);
    asked_.push_back(request.op);
  }

  absl::Status Take(std::string_view bytes, std::string&, Sink sink) override {
    if (!partial_.empty()) bytes = partial_ += bytes;
    Reply reply;
    net::ParseStatus status;
    while ((status = parser_.Next(bytes, reply)) == net::ParseStatus::kDone) {
      if (asked_.empty()) return absl::DataLossError("an answer that nobody asked for");
      const LoadOp op = asked_.front();
      asked_.pop_front();
      Judge(op, reply, sink);
    }
    if (status == net::ParseStatus::kError) return absl::DataLossError(parser_.error());
    // Keep the unparsed rest. Erasing in place avoids copying a long answer again on every read.
    partial_.empty() ? partial_.assign(bytes) : partial_.erase(0, partial_.size() - bytes.size());
    return absl::OkStatus();
  }

 private:
  void Judge(LoadOp op, const Reply& reply, Sink sink) const {
    using enum Reply::Kind;
    if (reply.kind == kError) {
      sink(Outcome::kError, reply.text);
    } else if (op == LoadOp::kGet && reply.kind == kNull) {
      sink(Outcome::kAbsent, {});
    } else if ((op == LoadOp::kGet && reply.kind == kBulk && reply.text.size() == values_.size()) ||
               (op == LoadOp::kSet && reply.kind == kSimple && reply.text == "OK") ||
               (op == LoadOp::kIncr && reply.kind == kInteger)) {
      sink(Outcome::kDone, {});
    } else {
      // The report counts errors by their text, so the text must not contain a value.
      sink(Outcome::kError,
           "(wrong answer) " + (reply.kind == kBulk ? std::to_string(reply.text.size()) + " bytes"
                                                    : ToString(reply)));
    }
  }

  Values& values_;
  std::array<std::string, 3> words_;  // reused, so that a request needs no allocation
  std::deque<LoadOp> asked_;
  net::ReplyParser parser_;
  std::string partial_;  // the start of an incomplete answer
};

}  // namespace

std::unique_ptr<Dialect> MakeRespDialect(Values& values) {
  return std::make_unique<RespDialect>(values);
}

}  // namespace paxosstore::bench
