#!/usr/bin/env python3
"""Pages of programs other than the store in headless Chromium: program_browser_test.py WRITE_TRACE_PAGES. Exit code 77: no browser."""

from page_case import PageTest, main

# This expression paints the picture and returns the texts and the colours of the lines in it.
PAINTED = """(() => { const c = app.diagram.ctx, texts = [], colours = new Set();
    c.fillText = (text) => texts.push(text);
    c.stroke = () => colours.add(c.strokeStyle);
    app.diagram.paint();
    delete c.fillText; delete c.stroke;
    return {texts, colours: [...colours]}; })()"""


class ProgramTest(PageTest):
    def texts(self, selector):
        return self.ask(f"[...document.querySelectorAll({selector!r})].map((e) => e.textContent)")

    def test_nothing_speaks_of_the_store(self):
        for name in ("raft", "database"):
            self.open(name)
            seen = self.ask("document.body.innerText") + " ".join(self.ask(PAINTED)["texts"])
            seen += self.ask("""Array.from(app.listed, (k) => { app.select(app.events.at(k));
                return lineOf(app.run, app.selected) + document.getElementById("panel").textContent; }).join(" ")""")
            self.assertNotRegex(seen, r"(?i)paxos|ballot|\bentr(y|ies)|object|store|chosen|platter|replica|version|@0|undefined|NaN")

    def test_families_have_colours_boxes_and_signs(self):
        self.open("raft")
        self.key("0")
        families = ["AppendEntries", "AppendEntriesResult", "RequestVote", "RequestVoteResult"]
        self.assertEqual(self.texts("#kinds label"), families + ["operations", "states", "remarks", "syncs", "faults, nodes"])
        self.assertEqual(self.texts("#signs span")[:4], ["a message: " + family for family in families])
        colours = self.ask("app.diagram.palette.families.slice(0, 4)")
        self.assertEqual(len(set(colours) & set(self.ask(PAINTED)["colours"])), 4)
        self.ask("document.getElementById('kind-family-2').click()")
        self.assertEqual(set(colours) - set(self.ask(PAINTED)["colours"]), {colours[2]})

    def test_there_may_be_many_families(self):
        self.open("families")
        self.assertEqual(self.ask("new Set(app.run.families.map((_, k) => familyColour(app.run, app.diagram.palette, k))).size"), 40)
        self.assertIn("other messages", self.texts("#kinds label"))
        self.assertLessEqual(self.ask("document.documentElement.scrollWidth"), 1280)
        self.assertIsNone(self.ask("window.broken"))

    def test_states_are_in_the_lane_at_any_zoom(self):
        self.open("raft")
        self.key("0")
        self.assertIn("leader, term 1, commit …", self.ask(PAINTED)["texts"])
        self.ask("app.setView({from: 30e6, to: 40e6})")
        self.assertIn("leader, term 1, commit 6", self.ask(PAINTED)["texts"])

    def test_the_panel_has_the_states_at_the_selected_event(self):
        self.open("raft")
        self.assertEqual(self.texts("#panel .nodes dd"), ["down", "leader, term 2, commit 19", "follower, term 2, commit 19"])
        self.ask("app.select({kind: KIND.message, i: 0})")
        self.assertEqual(self.texts("#panel .nodes .changed"), ["▸ candidate, term 1, commit 0"])
        self.assertIn("n3 afterfollower, term 1, commit 0", self.text("#panel"))

    def test_remarks_are_marks_and_rows_and_can_be_found(self):
        self.open("database")
        self.key("/")
        self.browser.type("LOG, 120 bytes")
        self.key("Enter")
        self.assertEqual(self.text("#hits"), "1 of 1")
        self.assertIn("write(000003.log, 120 bytes)", self.text("#rows [aria-selected=true]"))
        self.assertIn("Remark of n1", self.text("#panel"))
        self.assertTrue(self.ask("app.diagram.hits.some((h) => same(h, app.selected))"))
        self.assertIn("write(000003.log, 120 bytes)", self.ask(PAINTED)["texts"])

    def test_what_led_here(self):
        stories = {
            "raft": ["state: leader, term 1, commit 20", "power off n1", "nobody is there", "election timeout",
                     "RequestVoteResult: term 2, granted", "state: leader, term 2", "truncates its log", "VIOLATION"],
            "database": ["put(k8) → ok  ✗", "120 bytes", "sync, lied", "power off n1", "open(CURRENT)", "not found  ✗", "VIOLATION"],
        }
        for name, order in stories.items():
            self.open(name)
            lines = self.texts("#led-list button")
            places = [max(k for k, line in enumerate(lines) if words in line) for words in order]
            self.assertEqual(places, sorted(places), name)
            self.assertLess(self.ask("app.view.to - app.view.from"), self.ask("app.run.end"))

    def test_a_page_opens_where_a_request_hangs(self):
        self.open("hang")
        self.assertLess(self.ask("app.view.to"), 10e6)
        self.assertRegex(self.text("#panel"), "Decision of n2waits for <b>the lock</b>.*Sourcequeue.cc:20.*Requests waiting.*pop")
        self.assertRegex(self.text("#led-list"), "queue.cc:20Here c2#1 stops making progress")
        self.assertIn("Commit0123abc", self.text("header"))

    def test_why_shows_both_runs_and_links_to_the_picture(self):
        self.open("hang")
        self.assertIn("after 1.500 ms (event 3) fail", self.text("#inevitable"))
        self.assertIn("a late message0 of 8", self.text("#needed"))
        self.assertEqual(self.texts("#compared .first ~ tr td"),
                         ["1.500 ms n2 waits for <b>the lock</b> queue.cc:20", "", "", "1.500 ms n2 answers queue.cc:30"])
        self.ask("document.querySelector('#compared button').click()")
        self.assertIn("Sourcequeue.cc:10", self.text("#panel"))
        self.ask("document.querySelector('#panel .related').click()")
        self.assertEqual(self.selected(), ["message", 0])

    def test_a_single_node_has_nothing_about_messages(self):
        self.open("database")
        self.assertNotIn("message", self.text("#legend") + self.text("#kinds"))


if __name__ == "__main__":
    main()
