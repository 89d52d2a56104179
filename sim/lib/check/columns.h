// Lays out operations as bars on a time line: assigns each start and end a column. Only the order
// of the events matters, not their times.
#ifndef PAXOSSTORE_SIM_LIB_CHECK_COLUMNS_H_
#define PAXOSSTORE_SIM_LIB_CHECK_COLUMNS_H_

#include <paxsim/evidence.h>

#include <cstddef>
#include <vector>

namespace paxsim {

struct Columns {
  // The start and end column of each bar, counted from 0. The end is Span::kNever for an unanswered
  // operation.
  std::vector<Span> of;
  size_t count = 0;
};

// Lays out the bars on a time line, with a separate column for each start and each end.
Columns ColumnsOf(const std::vector<Bar>& bars);

// Lays out the bars on a time line in few columns: consecutive starts share a column, and so do
// consecutive ends. This preserves which bar ended before which other began, and linearizability
// depends on nothing else.
Columns TightColumnsOf(const std::vector<Bar>& bars);

}  // namespace paxsim

#endif  // PAXOSSTORE_SIM_LIB_CHECK_COLUMNS_H_
