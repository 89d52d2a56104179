#include "sim/lib/reports/render.h"

#include <gtest/gtest.h>

#include "sim/store/library.h"

namespace paxosstore::reports {
namespace {

std::string Escape(std::string_view text) { return Render("{{text}}", {{"text", text}}); }

TEST(Render, EveryCharacterOfMarkupIsEscaped) {
  EXPECT_EQ(Escape("<b a=\"1\" c='2'>&amp;"), "&lt;b a=&quot;1&quot; c=&#39;2&#39;&gt;&amp;amp;");
}

TEST(Render, WellFormedTextStays) { EXPECT_EQ(Escape("naïve 値 🙂"), "naïve 値 🙂"); }

TEST(Render, WhatXmlCannotHoldIsReplaced) {
  EXPECT_EQ(Escape(std::string("a\0b\x1b\n", 5)), "a�b��");
  EXPECT_EQ(Escape("\xff\xc3"), "��");
  EXPECT_EQ(Escape("\xef\xbf\xbe"), "�");
}

TEST(Render, DataIsNotATemplate) { EXPECT_EQ(Escape("{{text}}{{#a}}"), "{{text}}{{#a}}"); }

TEST(Render, EmptyValuesHideASectionButZeroDoesNot) {
  const auto shown = [](const TemplateData& value) {
    return Render("{{#value}}yes{{/value}}", {{"value", value}}) == "yes";
  };
  EXPECT_FALSE(shown(nullptr));
  EXPECT_FALSE(shown(false));
  EXPECT_FALSE(shown(""));
  EXPECT_FALSE(shown(TemplateData::array()));
  EXPECT_TRUE(shown(0));
}

TEST(Render, TextLinesKeepLineBreaks) {
  EXPECT_EQ(Render("{{#a}}{{line}}{{{newline}}}{{/a}}", {{"a", TextLines("<\n\n b\n")}}),
            "&lt;\n\n b\n");
}

TEST(RenderDeathTest, ErrorsInATemplateAreReported) {
  const TemplateData data = {{"known", true}};
  EXPECT_DEATH(Render("{{#known}}", data), "Unclosed section");
  EXPECT_DEATH(Render("{{typo}}", data), "unknown name: typo");
  EXPECT_DEATH(Render("{{^typo}}{{/typo}}", data), "unknown name: typo");
}

}  // namespace
}  // namespace paxosstore::reports
