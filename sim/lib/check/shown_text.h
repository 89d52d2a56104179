// Prepares texts from histories, which may contain anything, for display.
#ifndef PAXOSSTORE_SIM_LIB_CHECK_SHOWN_TEXT_H_
#define PAXOSSTORE_SIM_LIB_CHECK_SHOWN_TEXT_H_

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace paxosstore::sim {

// Splits `text` into code points that are safe to display. Invalid UTF-8, and characters that
// control a terminal, change the direction of text or are not allowed in XML, become U+FFFD. The
// other views point into `text`.
std::vector<std::string_view> ShownCharacters(std::string_view text);

// Shortens the text to `max` code points (at least 4) by leaving out a part of the middle.
std::string Shortened(std::string_view text, size_t max);

// Returns the length of Shortened(text, max), in code points.
size_t ShownLength(std::string_view text, size_t max);

}  // namespace paxosstore::sim

#endif  // PAXOSSTORE_SIM_LIB_CHECK_SHOWN_TEXT_H_
