"""Runs real nodes deterministically and counts what they execute, for tools/bench/instructions."""
