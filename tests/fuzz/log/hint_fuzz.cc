// Any bytes as a hint file's header and entries.
#include <string_view>

#include "core/base/codec.h"
#include "storage/entries/hint_format.h"
#include "tests/fuzz/target.h"

FUZZ_TARGET(log_hint) {
  using namespace paxosstore::storage;  // NOLINT: everything here is its
  const std::string_view bytes(reinterpret_cast<const char*>(data), size);
  static_cast<void>(DecodeHintHeader(bytes));
  std::string_view rest = bytes;
  static_cast<void>(TakeHintBlock({SegmentNumber(1), paxosstore::Incarnation(1), 0}, &rest));
  for (paxosstore::Decoder in(bytes); !in.rest().empty();) {
    if (!DecodeHintEntry(SegmentNumber(1), in).has_value()) break;
  }
  return 0;
}
