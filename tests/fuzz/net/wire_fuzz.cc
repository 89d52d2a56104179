// Any bytes as a packet between nodes, as the items of a bundle, and as the stream that packets
// come in.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/check.h"
#include "core/wire/codec.h"
#include "core/wire/frame.h"
#include "tests/fuzz/target.h"

namespace {

using namespace paxosstore;  // NOLINT: everything here is its

void AsStream(std::string_view bytes) {
  FrameReader reader;
  while (!bytes.empty()) {
    const auto space = reader.Space();
    const size_t taken = std::min(space.size(), bytes.size());
    std::copy_n(bytes.begin(), taken, space.begin());
    reader.Fill(taken);
    bytes.remove_prefix(taken);
    while (true) {
      const auto next = reader.Next();
      if (!next.ok()) return;
      if (!next->has_value()) break;
    }
  }
}

}  // namespace

FUZZ_TARGET(net_wire) {
  const std::string_view bytes(reinterpret_cast<const char*>(data), size);
  PacketReader reader;
  DecodedPacket packet;
  static_cast<void>(reader.Decode(bytes, &packet));
  AsStream(bytes);
  for (const Ballot ballot : {Ballot(), FastBallot(NodeId(1)), Ballot{1, NodeId(1)}}) {
    const Bundle bundle{1, ballot, std::make_shared<std::string>(bytes),
                        /*prepares=*/ballot.IsOrdinary()};
    std::vector<BundleItem> items;
    if (!ParseItems(bundle, &items)) continue;
    for (const BundleItem& item : items) MessageOfItem(bundle, item);
  }
  return 0;
}
