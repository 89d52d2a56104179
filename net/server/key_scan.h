// Serves one call of SCAN: lists objects and keys from a position on, in the order of their places
// (core/base/place.h).
//
// The place of a name never changes, and each call moves the position forward. So a scan terminates
// and returns every key that exists throughout the scan, regardless of concurrent writes and of
// which nodes serve its calls. Only a key move gives a key another object, and thus another place;
// the epoch of a cursor (scan_cursor.h) reveals that.
#ifndef PAXOSSTORE_NET_SERVER_KEY_SCAN_H_
#define PAXOSSTORE_NET_SERVER_KEY_SCAN_H_

#include <cstdint>
#include <optional>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "core/model/reply.h"
#include "net/server/backend.h"
#include "net/server/key_walk.h"
#include "net/server/scan_cursor.h"

namespace paxosstore::net {

struct ScanPage {
  std::vector<KeyPage::Key> keys;
  // The position at which the scan continues. ScanCursorOf turns it into the client's cursor.
  ScanPosition next;
  // The error reply if the scan failed, in which case the other fields are invalid.
  std::optional<model::Reply> error;
};
using ScanPageFn = absl::AnyInvocable<void(ScanPage) &&>;

// Reads one page of SCAN, the keys of about `count` objects starting at `from`, and passes it to
// `done`. An object with many keys takes several calls (page_selector.h). `backend` must stay alive
// until `done` runs.
void ScanKeys(Backend& backend, uint32_t database, ScanPosition from, uint32_t count,
              ScanPageFn done);

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_KEY_SCAN_H_
