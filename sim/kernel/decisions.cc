#include "sim/kernel/decisions.h"

#include <algorithm>

namespace paxosstore::sim {

uint64_t Decisions::SeedOf(uint32_t purpose, const Occasion& occasion) const {
  const uint64_t who = static_cast<uint64_t>(purpose) << 32 | occasion.stream;
  return MixSeed(MixSeed(MixSeed(mixed_seed_ ^ who) ^ static_cast<uint64_t>(occasion.at)) ^
                 occasion.ordinal);
}

void Decisions::Restrict(const Restriction& restriction) {
  extras_ = true;
  kept_[HashOfName(restriction.purpose)] = restriction.kept;
}

void Decisions::Record() {
  extras_ = true;
  recording_ = true;
}

std::vector<Restriction> Decisions::made() const {
  std::vector<Restriction> all;
  for (const auto& [hash, one] : made_) std::ranges::sort(all.emplace_back(one).kept);
  std::ranges::sort(all, {}, &Restriction::purpose);
  return all;
}

RandomStream Decisions::Special(const Purpose& purpose, const Occasion& occasion, ActorId actor) {
  // A purpose is recorded even if all its choices are calm, so that its restriction is not lost.
  Restriction* const made = recording_ ? &made_[purpose.hash()] : nullptr;
  if (made != nullptr && made->purpose.empty()) made->purpose = purpose.name();
  const auto kept = kept_.find(purpose.hash());
  if (kept != kept_.end() && !std::ranges::binary_search(kept->second, occasion)) {
    return RandomStream::Calm();
  }
  RandomStream stream(SeedOf(purpose.number, occasion), hash_, actor);
  if (made != nullptr) stream.Record(occasion, &made->kept);
  return stream;
}

uint64_t SimRandom::Next(Draw purpose) {
  Moments& moments = moments_.at(static_cast<size_t>(purpose));  // throws if kKnob is not the last
  return decisions_->At(PurposeOf(purpose), moments.Next(actor_.value(), queue_->now()), actor_)
      .Next();
}

}  // namespace paxosstore::sim
