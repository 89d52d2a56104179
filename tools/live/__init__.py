"""Starts real nodes on this machine and talks to them. The scripts, the benchmarks and the tests share this package."""
