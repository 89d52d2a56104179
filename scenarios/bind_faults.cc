// Binds the families of random faults.
#include <string>
#include <vector>

#include "scenarios/bind.h"
#include "scenarios/chance.h"

namespace paxosstore::scenarios {
namespace {

template <typename Io>
void BindTargets(const Io& io, uint32_t last, uint32_t* nodes) {
  std::vector<uint32_t> list;
  for (uint32_t i = 0; i < 32; ++i) {
    if (*nodes >> i & 1) list.push_back(i + 1);
  }
  io.Numbers("node", &list);
  for (const uint32_t node : list) {
    const bool good = node >= 1 && node <= last;
    io.Check(good, "node", std::to_string(node) + " is not a node");
    if (good) *nodes |= 1u << (node - 1);
  }
}

template <typename Io>
void BindRate(const Io& io, uint32_t nodes, sim::FaultRate* rate) {
  if (Io::kReads || rate->from.ns > 0) io.Time("from", &rate->from);
  if (Io::kReads || rate->until.ns > 0) io.Time("until", &rate->until);
  BindTargets(io, nodes, &rate->nodes);
  io.Time("every", &rate->every);
  io.Time("length_min", &rate->length_min);
  io.Time("length_max", &rate->length_max);
  io.Require("every");
  io.Check(rate->on(), "every", "has to be more than 0");
  io.Check(rate->length_min <= rate->length_max, "length_max", "is less than length_min");
}

// Binds a fault family whose only setting is its rate.
template <typename Io>
void BindFamily(const Io& io, uint32_t nodes, const char* field, sim::FaultRate* rate) {
  io.Sub(field, rate->on(), [&](const Io& sub) { BindRate(sub, nodes, rate); });
}

// Binds a fault family that has other settings besides its rate.
template <typename Io, typename Bind>
void BindFamily(const Io& io, uint32_t nodes, const char* field, sim::FaultRate* rate, Bind bind) {
  io.Sub(field, rate->on(), [&](const Io& sub) {
    if (Io::kReads && sub.Has("rate")) {
      sub.Sub("rate", true, [&](const Io& in) { BindRate(in, nodes, rate); });
      for (const char* name : {"every", "length_min", "length_max", "from", "until", "node"})
        sub.Check(!sub.Has(name), name, "cannot be combined with the older form `rate { ... }`");
    } else {
      BindRate(sub, nodes, rate);
    }
    bind(sub);
  });
}

template <typename Io>
void BindClocks(const Io& io, sim::FaultSpec* spec) {
  sim::Ratio drift{static_cast<uint64_t>(spec->drift_max_ppm), 1'000'000};
  BindChance(io, "drift_max", &drift);
  spec->drift_max_ppm = static_cast<int64_t>(drift.numerator * 1'000'000 / drift.denominator);
  io.Check(spec->drift_max_ppm <= 500'000, "drift_max", "is more than 50%");
  io.Time("jump_max", &spec->jump_max);
}

template <typename Io>
void BindLinkFaults(const Io& io, uint32_t nodes, sim::FaultSpec* spec) {
  BindFamily(io, nodes, "one_way_links", &spec->one_way_links);
  BindFamily(io, nodes, "rings", &spec->rings);
  BindFamily(io, nodes, "flapping", &spec->flapping,
             [spec](const Io& in) { in.Time("flap_max", &spec->flap_max); });
  BindFamily(io, nodes, "slow_links", &spec->slow_links,
             [spec](const Io& in) { in.Time("latency_max", &spec->slow_link_max); });
  BindFamily(io, nodes, "bandwidth", &spec->bandwidth, [spec](const Io& in) {
    in.Number("bytes_per_second_min", 1, 1'000'000'000, &spec->bandwidth_min);
  });
  BindFamily(io, nodes, "corruption", &spec->corruption,
             [spec](const Io& in) { BindChance(in, "frames_max", &spec->corrupt_max); });
  BindFamily(io, nodes, "connection_resets", &spec->connection_resets);
}

template <typename Io>
void BindStorageFaults(const Io& io, uint32_t nodes, sim::FaultSpec* spec) {
  BindFamily(io, nodes, "read_errors", &spec->read_errors, [spec](const Io& in) {
    in.Number("percent_max", 1, 100, &spec->read_error_percent_max);
  });
  BindFamily(io, nodes, "misreads", &spec->misreads, [spec](const Io& in) {
    in.Number("percent_max", 1, 100, &spec->misread_percent_max);
  });
  BindFamily(io, nodes, "full_disks", &spec->full_disks);
  BindFamily(io, nodes, "bit_rot", &spec->bit_rot);
  BindFamily(io, nodes, "lost_writes", &spec->lost_writes);
  BindFamily(io, nodes, "misdirected_writes", &spec->misdirected_writes);
  BindFamily(io, nodes, "lost_files", &spec->lost_files);
  BindChance(io, "damage_anywhere", &spec->damage_anywhere);
  BindFamily(io, nodes, "lost_tails", &spec->lost_tails);
  BindFamily(io, nodes, "lying_syncs", &spec->lying_syncs);
  BindFamily(io, nodes, "rollbacks", &spec->rollbacks);
  BindFamily(io, nodes, "wipes", &spec->wipes);
  BindFamily(io, nodes, "double_losses", &spec->double_losses);
  BindFamily(io, nodes, "replacements", &spec->replacements);
}

}  // namespace

template <typename Io>
void BindFaults(const Io& io, uint32_t nodes, sim::FaultSpec* spec) {
  BindFamily(io, nodes, "crashes", &spec->crashes, [spec](const Io& in) {
    BindChance(in, "all_nodes", &spec->crash_all_nodes);
    BindChance(in, "during_start", &spec->crash_during_start);
    BindChance(in, "keeps_cache", &spec->crash_keeps_cache);
    BindChance(in, "before_sync", &spec->crash_before_sync);
  });
  BindFamily(io, nodes, "pauses", &spec->pauses);
  BindFamily(io, nodes, "partitions", &spec->partitions);
  BindFamily(io, nodes, "bad_links", &spec->bad_links, [spec](const Io& in) {
    BindChance(in, "loss_max", &spec->loss_max);
    BindChance(in, "duplicate_max", &spec->duplicate_max);
    BindChance(in, "reorder_max", &spec->reorder_max);
    in.Time("latency_max", &spec->latency_max);
  });
  BindFamily(io, nodes, "clocks", &spec->clocks, [spec](const Io& in) { BindClocks(in, spec); });
  BindFamily(io, nodes, "disk_stalls", &spec->disk_stalls);
  BindFamily(io, nodes, "slow_disks", &spec->slow_disks,
             [spec](const Io& in) { in.Time("sync_max", &spec->slow_sync_max); });
  BindFamily(io, nodes, "sync_errors", &spec->sync_errors);
  BindFamily(io, nodes, "zone_outages", &spec->zone_outages);
  BindFamily(io, nodes, "aimed_faults", &spec->aimed_faults);
  BindFamily(io, nodes, "crash_loops", &spec->crash_loops);
  BindFamily(io, nodes, "slow_threads", &spec->slow_threads);
  BindFamily(io, nodes, "planned_stops", &spec->planned_stops);
  BindFamily(io, nodes, "procedures", &spec->procedures);
  BindFamily(io, nodes, "mistakes", &spec->mistakes);
  BindFamily(io, nodes, "member_changes", &spec->member_changes);
  BindFamily(io, nodes, "competing_changes", &spec->competing_changes);
  BindFamily(io, nodes, "arbitrary_changes", &spec->arbitrary_changes);
  BindChance(io, "faults_at_steps", &spec->faults_at_steps);
  BindLinkFaults(io, nodes, spec);
  BindStorageFaults(io, nodes, spec);
}

template void BindFaults(const FieldReader&, uint32_t, sim::FaultSpec*);
template void BindFaults(const FieldWriter&, uint32_t, sim::FaultSpec*);

}  // namespace paxosstore::scenarios
