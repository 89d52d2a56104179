// The etcd dialect sends GET and SET as the calls Range and Put of etcd's KV service.
#include <utility>
#include <vector>

#include "net/client/etcd_session.h"
#include "tools/bench/load/dialect.h"

namespace paxosstore::bench {
namespace {

class EtcdDialect final : public Dialect {
 public:
  explicit EtcdDialect(Values& values) : values_(values) {}

  void Open(std::string& out) override { session_.Drain(out); }

  void Ask(LoadRequest request, std::string& out) override {
    const auto done = [this, op = request.op](absl::StatusOr<std::string> response) {
      answers_.emplace_back(op, std::move(response));
    };
    if (request.op == LoadOp::kGet) {
      etcd::RangeRequest range;
      AppendKey(request, *range.mutable_key());
      session_.Call("Range", range, done);
    } else {
      etcd::PutRequest put;
      AppendKey(request, *put.mutable_key());
      put.set_value(values_.Next());
      session_.Call("Put", put, done);
    }
    session_.Drain(out);
  }

  absl::Status Take(std::string_view bytes, std::string& out, Sink sink) override {
    const absl::Status status = session_.Take(bytes);
    session_.Drain(out);
    for (const auto& [op, response] : std::exchange(answers_, {})) {
      etcd::RangeResponse range;
      if (!response.ok()) {
        sink(Outcome::kError, std::string(response.status().message()));
      } else if (op == LoadOp::kGet && !range.ParseFromString(*response)) {
        sink(Outcome::kError, "(wrong answer) not a RangeResponse");
      } else {
        sink(op == LoadOp::kGet && range.kvs().empty() ? Outcome::kAbsent : Outcome::kDone, {});
      }
    }
    return status;
  }

 private:
  Values& values_;
  net::EtcdSession session_;
  std::vector<std::pair<LoadOp, absl::StatusOr<std::string>>> answers_;  // not yet passed to a sink
};

}  // namespace

std::unique_ptr<Dialect> MakeEtcdDialect(Values& values) {
  return std::make_unique<EtcdDialect>(values);
}

}  // namespace paxosstore::bench
