// Any bytes as each part of what an entry of a PaxosLog holds. What decodes is encoded to the same
// bytes again: replicas compare values by their bytes.
#include <string>
#include <string_view>

#include "core/base/check.h"
#include "core/cluster/declaration_record.h"
#include "core/elements/element_batch.h"
#include "core/model/object_state.h"
#include "core/model/reply.h"
#include "core/model/tables/table_schema.h"
#include "core/paxos/value.h"
#include "core/paxoslog/request_window.h"
#include "tests/fuzz/target.h"

FUZZ_TARGET(core_value) {
  using namespace paxosstore;  // NOLINT: everything here is its
  const std::string_view bytes(reinterpret_cast<const char*>(data), size);
  if (const auto value = DecodeValue(bytes); value.ok()) {
    std::string again;
    EncodeValue(**value, again);
    CHECK(again == bytes);
  }
  if (const auto batch = DecodeElementBatch(bytes); batch.ok()) {
    CHECK(DecodeElementBatch(Encode(*batch)).value() == *batch);
  }
  if (const auto state = model::DecodeObjectState(bytes); state.ok()) {
    CHECK(model::Encode(*state) == bytes);
  }
  if (const auto window = RequestWindow::Decode(bytes); window.ok()) {
    CHECK(RequestWindow::Decode(window->Encode()).ok());
  }
  if (const auto replies = model::DecodeReplies(bytes); replies.ok()) {
    CHECK(model::DecodeReplies(model::EncodeReplies(*replies)).ok());
  }
  if (const auto record = DecodeDeclarationRecord(bytes)) {
    CHECK(record->agreed.Uses(record->agreed.ObjectOf(0, ToString(record->agreed))));
  }
  static_cast<void>(model::DecodeTableSchema(bytes));
  return 0;
}
