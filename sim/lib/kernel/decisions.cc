#include <paxsim/decisions.h>

#include <algorithm>
#include <cstdlib>

namespace paxsim {

uint64_t Decisions::SeedOf(uint32_t purpose, const Occasion& occasion) const {
  const uint64_t who = static_cast<uint64_t>(purpose) << 32 | occasion.stream;
  return MixSeed(MixSeed(MixSeed(mixed_seed_ ^ who) ^ static_cast<uint64_t>(occasion.at)) ^
                 occasion.ordinal);
}

void Decisions::Restrict(const Restriction& restriction) {
  extras_ = true;
  kept_[HashOfName(restriction.purpose)] = restriction.kept;
}

void Decisions::Vary(const Variation& variation, const EventQueue* queue) {
  extras_ = true;
  variation_ = variation;
  queue_ = queue;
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

std::optional<uint64_t> Decisions::SpecialSeedOf(const Purpose& purpose,
                                                 const Occasion& occasion) const {
  const uint64_t seed = SeedOf(purpose.number, occasion);
  const bool selected = (variation_.purpose.empty() || variation_.purpose == purpose.name()) &&
                        variation_.occasion.value_or(occasion) == occasion;
  if (variation_.redraw_from.has_value() && queue_->now() >= *variation_.redraw_from && selected &&
      !purpose.defines_operations) {
    return MixSeed(seed ^ MixSeed(variation_.number));
  }
  const auto kept = kept_.find(purpose.hash());
  if (kept == kept_.end() || std::ranges::binary_search(kept->second, occasion)) return seed;
  // The occasions of clients contain no time, so they cannot have moved.
  if (variation_.tolerance.ns == 0 || occasion.at != queue_->now().ns) return std::nullopt;
  for (const Occasion& moved : kept->second) {
    if (moved.stream == occasion.stream && moved.ordinal == occasion.ordinal &&
        std::abs(moved.at - occasion.at) <= variation_.tolerance.ns) {
      return SeedOf(purpose.number, moved);
    }
  }
  return std::nullopt;
}

RandomStream Decisions::Special(const Purpose& purpose, const Occasion& occasion, ActorId actor) {
  // A purpose is recorded even if all its choices are calm, so that its restriction is not lost.
  Restriction* const made = recording_ ? &made_[purpose.hash()] : nullptr;
  if (made != nullptr && made->purpose.empty()) made->purpose = purpose.name();
  const std::optional<uint64_t> seed = SpecialSeedOf(purpose, occasion);
  RandomStream stream = seed.has_value() ? RandomStream(*seed, hash_, actor) : RandomStream::Calm();
  if (made != nullptr) stream.Record(occasion, &made->kept);
  if (const int most = variation_.stretch_max; most > 0) {
    RandomStream factor(MixSeed(variation_.number) ^ purpose.hash(), nullptr);
    stream.set_stretch(static_cast<int16_t>(static_cast<int>(factor.Below(2 * most + 1)) - most));
  }
  return stream;
}

uint64_t SimRandom::Next(Draw purpose) {
  Moments& moments = moments_.at(static_cast<size_t>(purpose));  // throws if kKnob is not the last
  return decisions_->At(PurposeOf(purpose), moments.Next(actor_.value(), queue_->now()), actor_)
      .Next();
}

}  // namespace paxsim
