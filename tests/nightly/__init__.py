"""Selects the short or the nightly form of a search or a repetition; see tests/README.md."""

import os
import unittest

NIGHTLY = "PAXOSSTORE_NIGHTLY" in os.environ
only_nightly = unittest.skipUnless(NIGHTLY, "it runs with tools/test -C Nightly")
