#include "net/node/settings/old_names.h"

#include <gtest/gtest.h>

#include "net/node/config.pb.h"
#include "net/node/settings/text_file.h"

namespace paxosstore::settings {
namespace {

std::string ErrorOf(const std::string& text) {
  config::Config message;
  return std::string(ReadFields(text, "f", &message, [](const FieldReader&) {}).message());
}

TEST(OldNames, ASettingThatWasRenamedIsRefusedWithItsNewName) {
  EXPECT_EQ(ErrorOf("consensus { sweep_every: \"1s\" }"),
            "f:1:24: Message type \"paxosstore.settings.Consensus\" has no field named "
            "\"sweep_every\". It is consensus.anti_entropy_every");
  EXPECT_TRUE(ErrorOf("founders: 1").ends_with(" It is initial_members"));
  EXPECT_TRUE(ErrorOf("resp { pass_on: false }").ends_with(" It is resp.forward"));
}

TEST(OldNames, ASettingInAWrongPartIsToldTheRightOne) {
  EXPECT_TRUE(ErrorOf("store { resend_after: \"1s\" }").ends_with(" It is consensus.resend_after"));
  EXPECT_TRUE(
      ErrorOf("store { memtable_size: \"1MiB\" }").ends_with(" It is engines.lsm.memtable_size"));
}

TEST(OldNames, OfWhatIsNowhereNothingIsSaid) {
  EXPECT_TRUE(ErrorOf("store { bogus: 1 }").ends_with("has no field named \"bogus\"."));
}

}  // namespace
}  // namespace paxosstore::settings
