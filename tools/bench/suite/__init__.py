"""Code that the benchmark scripts share: the systems under test, the load generators, and measurements of the
machine."""
