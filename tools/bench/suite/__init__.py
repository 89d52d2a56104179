"""What the benchmark scripts share: systems to load, the load, and the machine they run on."""
