#include "sim/lib/streams/segment.h"

#include "absl/strings/escaping.h"
#include "absl/strings/str_cat.h"

namespace paxsim {

std::string Segment::text() const {
  static constexpr const char* kNames[] = {"SYN", "SYN-ACK", "ACK", "PROBE", "DATA", "FIN", "RST"};
  constexpr size_t kShownBytes = 40;
  std::string line = absl::StrCat(kNames[static_cast<size_t>(kind)], " ", source.value(), ">");
  if (kind == Kind::kSyn) return absl::StrCat(line, "port ", route->to.port);
  absl::StrAppend(&line, destination.value());
  if (kind == Kind::kReset) return line;
  absl::StrAppend(&line, " ack=", acknowledged, " window_end=", window_end);
  if (end() > sequence) absl::StrAppend(&line, " seq=", sequence);
  if (data.empty()) return line;
  return absl::StrCat(line, " length=", data.size(), " \"",
                      absl::CHexEscape(data.substr(0, kShownBytes)),
                      data.size() > kShownBytes ? "\"..." : "\"");
}

uint64_t Segment::bytes() const {
  constexpr uint64_t kTcpAndIpHeaderBytes = 40;
  return kTcpAndIpHeaderBytes + data.size();
}

}  // namespace paxsim
