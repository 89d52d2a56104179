// Decodes arbitrary bytes as a cluster's stored single_objects setting. If they are valid, checks
// that the setting maps no key to an object that it reports as unused.
#include <optional>
#include <string_view>

#include "core/base/check.h"
#include "core/cluster/declaration_record.h"
#include "tests/fuzz/target.h"

FUZZ_TARGET(core_declarations) {
  const std::string_view bytes(reinterpret_cast<const char*>(data), size);
  const auto record = paxosstore::DecodeDeclarationRecord(bytes);
  if (!record.has_value()) return 0;
  const paxosstore::DeclaredObjects& declared = record->agreed;
  CHECK(!ToString(declared).empty());
  for (size_t at = 0; at < size; ++at)
    CHECK(declared.Uses(declared.ObjectOf(0, bytes.substr(at, 16))));
  return 0;
}
