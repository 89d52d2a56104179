#include "core/forward/lines.h"

#include <algorithm>

#include "core/base/planted_bug.h"

namespace paxosstore {

void Lines::Add(Request request, ResultFn done) {
  if (request.connection == 0) return begin_(std::move(request), std::move(done));
  const Name name{request.connection, request.object};
  const auto [line, is_new] = lines_.try_emplace(name);
  if (is_new || PLANTED_BUG(kPassedOnOutOfOrder)) {
    return Begin(name, std::move(request), std::move(done));
  }
  line->second.emplace_back(std::move(request), std::move(done));
}

void Lines::Begin(const Name& name, Request request, ResultFn done) {
  begin_(std::move(request), [this, name, done = std::move(done)](Result result) mutable {
    std::move(done)(std::move(result));
    Next(name);
  });
}

void Lines::Next(const Name& name) {
  const auto line = lines_.find(name);
  if (line == lines_.end()) return;
  if (line->second.empty()) {
    lines_.erase(line);
    return;
  }
  auto [request, done] = std::move(line->second.front());
  line->second.pop_front();
  Begin(name, std::move(request), std::move(done));
}

ResultFn Lines::Withdraw(const std::string& object, uint64_t waiter) {
  for (auto& [name, line] : lines_) {
    if (name.second != object) continue;
    const auto found = std::ranges::find_if(
        line, [waiter](const auto& next) { return next.first.waiter == waiter; });
    if (found == line.end()) continue;
    ResultFn done = std::move(found->second);
    line.erase(found);
    return done;
  }
  return nullptr;
}

}  // namespace paxosstore
