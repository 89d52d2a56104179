// Writes the text format of Prometheus. Help texts and label values are not escaped, so they must
// not contain quotes, backslashes or line breaks.
#ifndef PAXOSSTORE_NET_SERVER_METRICS_PAGE_H_
#define PAXOSSTORE_NET_SERVER_METRICS_PAGE_H_

#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "core/replica/context/latency_histogram.h"

namespace paxosstore::net {

// Formats a number of microseconds as seconds, exactly and without trailing zeros.
std::string DecimalSeconds(uint64_t us);
// Returns the text name="value".
std::string MetricLabel(const char* name, std::string_view value);

class MetricsPage {
 public:
  // These begin a metric, to which the following samples belong. They add the prefix "paxosstore_"
  // to `name`, and Count also adds the suffix "_total".
  MetricsPage& Gauge(const std::string& name, const char* help) {
    return Begin("paxosstore_" + name, "gauge", help);
  }
  MetricsPage& Count(const std::string& name, const char* help) {
    return Begin("paxosstore_" + name + "_total", "counter", help);
  }
  MetricsPage& Histogram(const std::string& name, const char* help) {
    return Begin("paxosstore_" + name, "histogram", help);
  }
  // Begins a metric with exactly this name.
  MetricsPage& Begin(std::string name, const char* type, const char* help);

  // Adds a sample. `labels` are results of MetricLabel, separated by commas.
  void Sample(const absl::AlphaNum& value, const std::string& labels = {});
  // Adds the buckets, the sum and the count of a histogram. REQUIRES: `labels` is not empty.
  void Samples(const LatencyHistogram& histogram, const std::string& labels);
  std::string Take() { return std::move(text_); }

 private:
  std::string name_;
  std::string text_;
};

}  // namespace paxosstore::net

#endif  // PAXOSSTORE_NET_SERVER_METRICS_PAGE_H_
