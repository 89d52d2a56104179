// How long clients waited for an answer, by kind of fault.
#include <algorithm>

#include "reports/campaign/markup.h"
#include "reports/campaign/sections.h"
#include "reports/units.h"

namespace paxosstore::reports {
namespace {

std::string WaitCell(Duration wait) {
  if (wait.ns == 0) return NumberCell("–");
  return NumberCell(Grouped(static_cast<uint64_t>(std::max<int64_t>(wait.ns / 1'000'000, 1))) +
                    " ms");
}

}  // namespace

std::string WaitsSection(const CampaignReport& report) {
  if (report.waits.empty()) return "";
  std::string rows;
  for (const WaitRow& row : report.waits) {
    rows += "<tr><th scope=\"row\">" + row.fault + "</th>" +
            NumberCell(row.times == 0 ? "" : Grouped(row.times)) + WaitCell(row.faulty) +
            WaitCell(row.others) + "</tr>\n";
  }
  return "<h2 id=\"waits\">Longest waits for an answer</h2>\n<table>\n<thead><tr><th>fault</th>"
         "<th>times</th><th>client of a struck node</th><th>other clients</th></tr></thead>\n"
         "<tbody>\n" +
         rows + "</tbody>\n</table>\n";
}

std::string LatenciesSection(const CampaignReport& report) {
  const auto cell = [](Duration time) {
    return NumberCell(Elapsed(static_cast<uint64_t>(time.ns / 1000)));
  };
  std::string rows;
  for (size_t i = 0; i < report.latencies.size(); ++i) {
    const sim::Latencies& row = report.latencies[i];
    if (row == sim::Latencies()) continue;
    rows += "<tr><th scope=\"row\">" + std::string(sim::kNodeFaultNames[i]) + "</th>" +
            NumberCell(Grouped(row.answers)) + cell(row.mean()) + cell(row.slowest) +
            cell(row.longest_gap) + "</tr>\n";
  }
  if (rows.empty()) return "";
  return "<h2 id=\"latencies\">Answers while others ail</h2>\n"
         "<p>At nodes that were well, together with a majority. Times are virtual.</p>\n"
         "<table>\n<thead><tr><th>the other nodes</th><th>answers</th><th>mean</th><th>slowest</th>"
         "<th>longest time without any</th></tr></thead>\n<tbody>\n" +
         rows + "</tbody>\n</table>\n";
}

}  // namespace paxosstore::reports
