"""The base of the browser tests of trace pages. The last command-line argument is the program that writes the pages."""

import os
import subprocess
import sys
import tempfile
import unittest

from browser import Browser, find_browser

WRITER = os.path.abspath(sys.argv.pop())


class PageTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(cls.folder.cleanup)
        subprocess.run([WRITER, cls.folder.name], check=True)
        cls.browser = Browser(find_browser())
        cls.addClassCleanup(cls.browser.close)

    def open(self, name):
        self.browser.resize(1280, 800)
        self.browser.scheme("light")
        self.browser.open(os.path.join(self.folder.name, name + ".html"))
        self.ask = self.browser.ask
        self.key = self.browser.key

    def tearDown(self):
        self.assertEqual(self.browser.errors(), [])

    def text(self, selector):
        return self.ask(f"document.querySelector({selector!r}).textContent")

    def selected(self):
        """Kind and row, or None."""
        return self.ask("app.selected && [Object.keys(KIND).find((k) => KIND[k] === app.selected.kind), app.selected.i]")

    def choose(self, selector, value):
        self.ask(f"(() => {{ const s = document.querySelector({selector!r}); s.value = {value!r}; "
                 "s.dispatchEvent(new Event('change')); })()")
        self.browser.frame()


def main():
    if find_browser() is None:
        print("skipped: there is no chromium here; tools/setup --browser installs it")
        sys.exit(77)
    unittest.main()
