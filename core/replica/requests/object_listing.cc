#include "core/replica/requests/object_listing.h"

#include <algorithm>
#include <set>
#include <utility>

namespace paxosstore {

ObjectListing::~ObjectListing() {
  for (auto& [round, listing] : listings_) context_.executor->Cancel(listing.timer);
}

void ObjectListing::Next(ListQuery query, std::optional<std::pair<NodeId, ListReply>> own,
                         ObjectPageFn done) {
  const uint64_t round = query.round;
  Listing& listing = listings_[round];
  listing.query = std::move(query);
  listing.done = std::move(done);
  listing.deadline = context_.clock->Now() + context_.timeout;
  if (own.has_value()) listing.replies.insert(*std::move(own));
  Ask(listing);
  EndIfComplete(round);
}

void ObjectListing::Ask(Listing& listing) {
  for (const NodeId node : context_.replicas) {
    if (!listing.replies.contains(node)) context_.ask(node, listing.query);
  }
  listing.timer = context_.executor->After(context_.resend_after,
                                           [this, round = listing.query.round] { OnTimer(round); });
}

void ObjectListing::OnTimer(uint64_t round) {
  Listing& listing = listings_.at(round);
  if (context_.clock->Now() < listing.deadline) return Ask(listing);
  End(round, ObjectPage::Refused("no majority answered"));
}

void ObjectListing::Receive(NodeId from, const ListReply& reply) {
  const auto found = listings_.find(reply.round);
  if (found == listings_.end()) return;
  ListReply& kept = found->second.replies[from] = reply;
  // Older programs do not tell it, and look at no more than they name.
  if (kept.upto.empty() && !kept.objects.empty()) kept.upto = kept.objects.back();
  EndIfComplete(reply.round);
}

void ObjectListing::Regroup(std::vector<NodeId> replicas, NodeId self) {
  context_.replicas = std::move(replicas);
  for (auto& [round, listing] : listings_) {
    std::erase_if(listing.replies, [self](const auto& reply) { return reply.first != self; });
  }
}

void ObjectListing::RefuseAll(const std::string& why) {
  while (!listings_.empty()) End(listings_.begin()->first, ObjectPage::Refused(why));
}

void ObjectListing::EndIfComplete(uint64_t round) {
  const auto& replies = listings_.at(round).replies;
  if (replies.size() <= context_.replicas.size() / 2) return;
  // Only as far as all of them have looked.
  ObjectPage page;
  page.finished = true;
  for (const auto& [node, names] : replies) {
    page.live_keys = std::max(page.live_keys, names.live_keys);
    if (names.finished) continue;
    page.upto = page.finished ? names.upto : std::min(page.upto, names.upto);
    page.finished = false;
  }
  std::set<std::string> objects;
  for (const auto& [node, names] : replies) {
    for (const std::string& name : names.objects) {
      if (page.finished || name <= page.upto) objects.insert(name);
    }
  }
  page.objects.assign(objects.begin(), objects.end());
  End(round, std::move(page));
}

void ObjectListing::End(uint64_t round, ObjectPage page) {
  const auto found = listings_.find(round);
  context_.executor->Cancel(found->second.timer);
  context_.executor->Post([done = std::move(found->second.done), page = std::move(page)]() mutable {
    std::move(done)(std::move(page));
  });
  listings_.erase(found);
}

}  // namespace paxosstore
