#include "core/forward/ordering_queue.h"

#include <algorithm>

#include "core/base/check.h"
#include "core/base/decision.h"
#include "core/base/planted_bug.h"

namespace paxosstore {

void OrderingQueue::Add(Request request, ResultFn done) {
  if (request.connection == 0) return begin_(std::move(request), std::move(done));
  const Name name{request.connection, request.object};
  const auto [line, is_new] = lines_.try_emplace(name);
  if (is_new || PLANTED_BUG(kPassedOnOutOfOrder)) {
    DECISION(request.object, "starts {} of connection {} (an earlier one is open: {})", request,
             request.connection, !is_new);
    return Begin(name, std::move(request), std::move(done));
  }
  DECISION(request.object, "holds {} behind an earlier request of connection {}", request,
           request.connection);
  line->second.push_back({std::move(request), std::move(done), clock_->Now()});
}

Work OrderingQueue::Hold(const Request& request) {
  CHECK(!HasEarlier(request));
  const Name name{request.connection, request.object};
  lines_.try_emplace(name);
  return [this, name] { Next(name, /*has_failed=*/false); };
}

void OrderingQueue::Begin(const Name& name, Request request, ResultFn done) {
  begin_(std::move(request), [this, name, done = std::move(done)](Result result) mutable {
    const bool has_failed = result.outcome != Outcome::kOk && !result.for_good;
    std::move(done)(std::move(result));
    Next(name, has_failed);
  });
}

void OrderingQueue::Next(const Name& name, bool has_failed) {
  const auto line = lines_.find(name);
  if (line == lines_.end()) return;
  while (!line->second.empty()) {
    auto [request, done, since] = std::move(line->second.front());
    line->second.pop_front();
    if (!has_failed || clock_->Now() - since < timeout_)
      return Begin(name, std::move(request), std::move(done));
    DECISION(request.object, "refuses {} after {} behind earlier requests", request,
             clock_->Now() - since);
    std::move(done)({Outcome::kRefused, {}, EntryId(), "timed out behind earlier commands"});
  }
  lines_.erase(line);
}

ResultFn OrderingQueue::Withdraw(const std::string& object, uint64_t waiter) {
  for (auto& [name, line] : lines_) {
    if (name.second != object) continue;
    const auto found = std::ranges::find_if(
        line, [waiter](const auto& next) { return next.request.waiter == waiter; });
    if (found == line.end()) continue;
    ResultFn done = std::move(found->done);
    line.erase(found);
    return done;
  }
  return nullptr;
}

}  // namespace paxosstore
