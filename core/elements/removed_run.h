// Lets a scan skip a run of removed elements that an earlier scan has already passed.
//
// A removed element leaves an entry behind: a deletion in an overlay, or a tombstone in an engine.
// A scan that passes several of them in a row records their range as empty. A later scan that meets
// the run seeks to the end of that range. So each removed element is passed about once, and each
// run costs later scans only a few steps. Code that adds elements must remove their names from the
// empty ranges.
#ifndef PAXOSSTORE_CORE_ELEMENTS_REMOVED_RUN_H_
#define PAXOSSTORE_CORE_ELEMENTS_REMOVED_RUN_H_

#include <cstdint>
#include <string>
#include <string_view>

#include "core/elements/name_ranges.h"

namespace paxosstore {

class RemovedRun {
 public:
  // Creates a tracker of consecutive removed elements for one scan. It reads and extends `*empty`,
  // the name ranges known to hold no live element, which must outlive it. `back` is true if the
  // scan moves in descending order.
  RemovedRun(NameRanges* empty, bool back) : empty_(empty), back_(back) {}

  // Notes that the scan is at a removed element. Returns null if the scan should step to the next
  // entry. Otherwise the scan must continue at or after the returned name, or strictly before it if
  // it moves back. The result is valid until the next call.
  const std::string* Pass(std::string_view name);
  // Notes that the scan has reached a live element or its end. If it has just passed a long run of
  // removed elements, records their range as empty, so that later scans can skip it.
  void End();

 private:
  NameRanges* const empty_;
  const bool back_;
  uint64_t length_ = 0;
  std::string first_;  // the name of the first removed element in the current run
  std::string bound_;  // how far the current run extends in the direction of the scan
};

}  // namespace paxosstore

#endif  // PAXOSSTORE_CORE_ELEMENTS_REMOVED_RUN_H_
