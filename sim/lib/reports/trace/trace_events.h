// The trace event format of Chrome and Perfetto: an object with a list of events, one per line.
// https://docs.google.com/document/d/1CvAClvFfyA5R-PhYUmn5OOQtYMH4h6I0nSsKchNAySU
#ifndef PAXOSSTORE_SIM_LIB_REPORTS_TRACE_TRACE_EVENTS_H_
#define PAXOSSTORE_SIM_LIB_REPORTS_TRACE_TRACE_EVENTS_H_

#include <paxsim/runtime/time.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace paxsim::reports {

// Where an event is shown: a thread of a process. Numbers from 1.
struct Track {
  uint32_t process = 0;
  uint32_t thread = 0;
};

class TraceEvents {
 public:
  using Args = std::vector<std::pair<std::string_view, std::string>>;

  void NameProcess(uint32_t process, std::string_view name);
  void NameThread(Track track, std::string_view name);

  // Slices of one track must not overlap, but may be nested. REQUIRES: from <= until.
  void Slice(Track track, std::string_view name, Instant from, Instant until, const Args& args);
  // A slice that may overlap others of its track and category.
  void AsyncSlice(Track track, std::string_view category, std::string_view name, Instant from,
                  Instant until, const Args& args);
  void Moment(Track track, std::string_view name, Instant at, const Args& args);
  // A moment that is shown over all tracks.
  void GlobalMoment(Track track, std::string_view name, Instant at, const Args& args);
  // An arrow from the last slice or moment on this track to the last one on another track.
  // REQUIRES: each arrow gets an end.
  uint64_t BeginArrow(Track track, Instant at);
  void EndArrow(uint64_t arrow, Track track, Instant at);

  // The document; `about` has additional information.
  std::string Finish(const Args& about) &&;

 private:
  // Begins an event; Close ends it.
  void Open(char phase, Track track, std::string_view name, Instant at);
  void Field(std::string_view name, std::string_view json);
  void Close(const Args& args);

  std::string text_;
  uint64_t arrows_ = 0;
  uint64_t asyncs_ = 0;
};

}  // namespace paxsim::reports

#endif  // PAXOSSTORE_SIM_LIB_REPORTS_TRACE_TRACE_EVENTS_H_
