#include "net/server/metrics_page.h"

#include "absl/strings/str_format.h"

namespace paxosstore::net {

std::string DecimalSeconds(uint64_t us) {
  std::string text = absl::StrFormat("%u.%06u", us / 1'000'000, us % 1'000'000);
  text.erase(text.find_last_not_of('0') + 1);
  if (text.back() == '.') text.pop_back();
  return text;
}

std::string MetricLabel(const char* name, std::string_view value) {
  return absl::StrCat(name, "=\"", std::string(value), "\"");
}

MetricsPage& MetricsPage::Begin(std::string name, const char* type, const char* help) {
  name_ = std::move(name);
  absl::StrAppendFormat(&text_, "# HELP %s %s\n# TYPE %s %s\n", name_, help, name_, type);
  return *this;
}

void MetricsPage::Sample(const absl::AlphaNum& value, const std::string& labels) {
  absl::StrAppend(&text_, name_, labels.empty() ? " " : absl::StrCat("{", labels, "} "), value,
                  "\n");
}

void MetricsPage::Samples(const LatencyHistogram& histogram, const std::string& labels) {
  const auto& bounds = LatencyHistogram::kBoundsUs;
  uint64_t count = 0;
  for (size_t i = 0; i < histogram.buckets.size(); ++i) {
    count += histogram.buckets[i];
    absl::StrAppendFormat(&text_, "%s_bucket{%s,le=\"%s\"} %u\n", name_, labels,
                          i < bounds.size() ? DecimalSeconds(bounds[i]) : "+Inf", count);
  }
  absl::StrAppendFormat(&text_, "%s_sum{%s} %s\n%s_count{%s} %u\n", name_, labels,
                        DecimalSeconds(histogram.sum_us), name_, labels, count);
}

}  // namespace paxosstore::net
