#include "tools/bench/engines/measure.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <numeric>
#include <random>
#include <utility>

#include "absl/strings/str_format.h"
#include "core/base/status_macros.h"
#include "tools/bench/load/latency_recorder.h"

namespace paxosstore::bench {
namespace {

double Seconds(Nanos from) { return static_cast<double>(Now() - from) / 1e9; }

uint64_t BytesOfFiles(const std::string& folder) {
  uint64_t bytes = 0;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(folder)) {
    if (entry.is_regular_file()) bytes += entry.file_size();
  }
  return bytes;
}

class Round {
 public:
  Round(const SystemKind& kind, std::string folder, const Load& load)
      : kind_(kind), folder_(std::move(folder)), load_(load), random_(load.seed) {}

  absl::StatusOr<Measured> Run() {
    system_ = kind_.make();
    RETURN_IF_ERROR(system_->Open(folder_));
    const uint64_t written = BytesWritten();
    std::vector<uint64_t> order(load_.keys);
    std::iota(order.begin(), order.end(), 0);
    std::shuffle(order.begin(), order.end(), random_);
    RETURN_IF_ERROR(Puts(order, &measured_.put));
    for (uint64_t& key : order) key = random_() % load_.keys;
    RETURN_IF_ERROR(Puts(order, &measured_.overwrite));
    RETURN_IF_ERROR(system_->Settle());
    measured_.write_amplification = static_cast<double>(BytesWritten() - written) /
                                    static_cast<double>(2 * load_.keys * KeyAndValueBytes());
    measured_.space = static_cast<double>(BytesOfFiles(folder_)) /
                      static_cast<double>(load_.keys * KeyAndValueBytes());
    RETURN_IF_ERROR(Gets(/*exist=*/true, &measured_.get));
    RETURN_IF_ERROR(Gets(/*exist=*/false, &measured_.absent));
    RETURN_IF_ERROR(Scans());
    RETURN_IF_ERROR(Reopen());
    return measured_;
  }

 private:
  static std::string Key(uint64_t number) { return absl::StrFormat("key%013d", number); }
  uint64_t KeyAndValueBytes() const { return Key(0).size() + load_.value_bytes; }

  std::string RandomValue() {
    std::string value(load_.value_bytes, '\0');
    for (char& c : value) c = static_cast<char>(random_());
    return value;
  }

  absl::Status Puts(const std::vector<uint64_t>& order, double* rate) {
    std::vector<System::Batch> batches;
    for (size_t i = 0; i < order.size(); i += load_.batch) {
      System::Batch& batch = batches.emplace_back();
      for (size_t j = i; j < std::min<size_t>(order.size(), i + load_.batch); ++j) {
        batch.emplace_back(Key(order[j]), RandomValue());
      }
    }
    const Nanos start = Now();
    for (const System::Batch& batch : batches) RETURN_IF_ERROR(system_->Put(batch));
    *rate = static_cast<double>(order.size()) / Seconds(start);
    return absl::OkStatus();
  }

  absl::Status Gets(bool exist, double* rate) {
    std::vector<std::string> keys;
    for (uint64_t i = 0; i < load_.gets; ++i) {
      keys.push_back(Key(random_() % load_.keys) + (exist ? "" : "-"));
    }
    std::string value;
    const Nanos start = Now();
    for (const std::string& key : keys) {
      const absl::Status got = system_->Get(key, &value);
      const bool right =
          exist ? got.ok() && value.size() == load_.value_bytes : absl::IsNotFound(got);
      if (!right) return absl::InternalError(key + ": wrong answer: " + got.ToString());
    }
    *rate = static_cast<double>(load_.gets) / Seconds(start);
    return absl::OkStatus();
  }

  absl::Status Scans() {
    uint64_t seen = 0, bytes = 0;
    auto visit = [&](std::string_view key, std::string_view value) {
      ++seen;
      bytes += key.size() + value.size();
    };
    Nanos start = Now();
    for (uint64_t i = 0; i < load_.scans; ++i) {
      const absl::Status scanned =
          system_->Scan(Key(random_() % load_.keys), load_.scan_keys, visit);
      if (absl::IsUnimplemented(scanned)) return absl::OkStatus();
      RETURN_IF_ERROR(scanned);
    }
    measured_.scan = static_cast<double>(seen) / Seconds(start);
    seen = 0;
    start = Now();
    RETURN_IF_ERROR(system_->Scan("", SIZE_MAX, visit));
    measured_.whole_scan = static_cast<double>(seen) / Seconds(start);
    if (seen == load_.keys) return absl::OkStatus();
    return absl::InternalError("a scan found " + std::to_string(seen) + " keys");
  }

  absl::Status Reopen() {
    system_.reset();
    system_ = kind_.make();
    const Nanos start = Now();
    RETURN_IF_ERROR(system_->Open(folder_));
    measured_.reopen = Seconds(start);
    std::string value;
    return system_->Get(Key(0), &value);
  }

  const SystemKind& kind_;
  const std::string folder_;
  const Load load_;
  std::mt19937_64 random_;
  std::unique_ptr<System> system_;
  Measured measured_;
};

}  // namespace

uint64_t BytesWritten() {
  std::ifstream io("/proc/self/io");
  std::string word;
  uint64_t number = 0;
  while (io >> word >> number) {
    if (word == "wchar:") return number;
  }
  return 0;
}

absl::StatusOr<Measured> Measure(const SystemKind& kind, const std::string& folder,
                                 const Load& load) {
  return Round(kind, folder, load).Run();
}

}  // namespace paxosstore::bench
