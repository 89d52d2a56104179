// Passwords, and what nobody may do without one.
#include <gmock/gmock.h>

#include "net/server/login_budget.h"
#include "net/server/password_hash.h"
#include "tests/net/server_fixture.h"

namespace paxosstore::net {
namespace {

using testing::HasSubstr;

constexpr char kWrong[] = "-WRONGPASS invalid username-password pair or user is disabled.\r\n";

// Hashing takes long on purpose: with a cheap kind the tests need not wait.
User With(const std::string& name, const std::string& password) {
  return {name, CryptPassword(password, "$1$salt$")};
}

class UsersTest : public ServerTest {
 protected:
  UsersTest() {
    ServerOptions options;
    options.users = {With("default", "open"), With("ann", "sesame")};
    StartServer(options);
  }
};

TEST(PasswordHashTest, IsSaltedAndRecognised) {
  const std::string hash = HashPassword(RealSystem(), "open").value();
  EXPECT_NE(hash, HashPassword(RealSystem(), "open").value());
  EXPECT_EQ(CryptPassword("open", hash), hash);
  EXPECT_NE(CryptPassword("shut", hash), hash);
  EXPECT_NE(CryptPassword(std::string("open\0more", 9), hash), hash);
  EXPECT_TRUE(IsPasswordHash(hash));
  for (const std::string& none : {std::string(), std::string("open"), std::string("$y$"),
                                  hash.substr(0, hash.size() - 1), hash + "x"}) {
    EXPECT_FALSE(IsPasswordHash(none)) << none;
  }
}

TEST_F(UsersTest, OnlyShortRequestsAreReadBeforeThePassword) {
  const std::string echo = "*2\r\n$4\r\nECHO\r\n$20000\r\n", text(20'000, 'x');
  EXPECT_TRUE(Says(*Connect(), echo, "-ERR Protocol error: invalid bulk length\r\n"));
  EXPECT_TRUE(Says(*Connect(), "AUTH open\r\n" + echo + text + "\r\n",
                   "+OK\r\n$20000\r\n" + text + "\r\n"));
}

TEST_F(UsersTest, NothingIsDoneBeforeThePassword) {
  auto wire = Connect();
  const std::string refused = "-NOAUTH Authentication required.\r\n";
  EXPECT_TRUE(Says(*wire, "SET k v\r\n", refused));
  EXPECT_TRUE(Says(*wire, "PING\r\n", refused));
  EXPECT_TRUE(Says(*wire, "MULTI\r\n", refused));
  EXPECT_TRUE(Says(*wire, "PUBLISH a b\r\n", refused));
  EXPECT_TRUE(Says(*wire, "NOSUCH\r\n", refused));
  EXPECT_TRUE(Says(*wire, "AUTH shut\r\n", kWrong));
  EXPECT_TRUE(Says(*wire, "AUTH nobody open\r\n", kWrong));
  EXPECT_TRUE(Says(*wire, "AUTH ann open\r\n", kWrong));
  EXPECT_TRUE(Says(*wire, "GET k\r\n", refused));
  // What comes behind it waits for it.
  EXPECT_TRUE(
      Says(*wire, "AUTH open\r\nGET k\r\nACL WHOAMI\r\n", "+OK\r\n$-1\r\n$7\r\ndefault\r\n"));
  EXPECT_TRUE(Says(*wire, "AUTH ann sesame\r\nACL WHOAMI\r\n", "+OK\r\n$3\r\nann\r\n"));
  EXPECT_TRUE(
      Says(*wire, "AUTH ann wrong\r\nACL WHOAMI\r\n", std::string(kWrong) + "$3\r\nann\r\n"));
  EXPECT_TRUE(Says(*wire, "RESET\r\nGET k\r\n", "+RESET\r\n" + refused));
}

TEST_F(UsersTest, HelloTellsThePasswordAndChoosesTheProtocolTogether) {
  auto wire = Connect();
  wire->Send("HELLO 3\r\n");
  ASSERT_TRUE(RunUntil(loop_, [&] { return !wire->got.empty(); }));
  EXPECT_THAT(wire->got, testing::StartsWith("-NOAUTH HELLO must be called"));
  EXPECT_TRUE(Says(*wire, "HELLO 3 AUTH default shut\r\n", kWrong));
  EXPECT_TRUE(Says(*wire, "AUTH open\r\nGET nokey\r\n", "+OK\r\n$-1\r\n")) << "still RESP2";
  auto other = Connect();
  other->Send("HELLO 3 AUTH ann sesame\r\nGET nokey\r\n");
  ASSERT_TRUE(RunUntil(loop_, [&] { return other->got.ends_with("_\r\n"); }));
  EXPECT_THAT(other->got, testing::StartsWith("%7\r\n"));
}

TEST_F(UsersTest, FailedLoginsAreCountedAndRarelyLogged) {
  auto wire = Connect();
  for (const char* login : {"AUTH a\r\n", "AUTH ann b\r\n", "HELLO 2 AUTH nobody c\r\n"})
    EXPECT_TRUE(Says(*wire, login, kWrong));
  wire->Send("AUTH open\r\nINFO stats\r\n");
  EXPECT_TRUE(
      RunUntil(loop_, [&] { return wire->got.find("failed_logins:3\r\n") != std::string::npos; }));
  EXPECT_THAT(lines_.str(), HasSubstr("failed login (1 since"));
}

TEST(LogLimitTest, OneLineStandsForTheEventsOfAnInterval) {
  LogLimit limit;
  const Instant start;
  EXPECT_EQ(limit.Count(start), 1u);
  EXPECT_EQ(limit.Count(start + LogLimit::kInterval / 2), 0u);
  EXPECT_EQ(limit.Count(start + LogLimit::kInterval), 2u);
}

TEST(LoginBudgetTest, OnlyALoginFreesAPlaceBeforeItsGraceIsOver) {
  LoginBudget budget;
  const Instant start, later = start + LoginBudget::kGrace;
  uint64_t client = 0;
  while (client < LoginBudget::kPlaces) EXPECT_FALSE(budget.Enter({++client, 0}, start));
  EXPECT_TRUE(budget.WouldEvict());
  budget.OnClosed(1);
  EXPECT_FALSE(budget.WouldEvict());
  EXPECT_EQ(budget.AcceptDelay(start), LoginBudget::kGrace);
  budget.OnLoggedIn(2);
  EXPECT_EQ(budget.AcceptDelay(start), Duration());
  EXPECT_FALSE(budget.Enter({++client, 0}, start));
  EXPECT_EQ(budget.AcceptDelay(later), Duration());
  EXPECT_FALSE(budget.Enter({++client, 0}, later)) << "client 1 is closed already";
  EXPECT_EQ(budget.Enter({++client, 0}, later).value().client, 3u);
  EXPECT_EQ(budget.EvictOldest().value().client, 4u);
  EXPECT_EQ(budget.EvictOldest().value().client, 5u);
}

TEST(LoginBudgetTest, WorkBeyondTheBurstIsPaidForByABoundedPause) {
  LoginBudget budget;
  const Instant now;
  for (int i = 0; i < 1000; ++i) ASSERT_EQ(budget.Charge(0, now), Duration());
  EXPECT_EQ(budget.Charge(0, now), LoginBudget::kStepCost);
  EXPECT_EQ(budget.Charge(2048, now), LoginBudget::kStepCost * 4);
  EXPECT_EQ(budget.Charge(100 << 20, now), LoginBudget::kPauseMax);
  EXPECT_EQ(budget.Charge(0, now + LoginBudget::kPauseMax * 2), Duration());
}

}  // namespace
}  // namespace paxosstore::net
