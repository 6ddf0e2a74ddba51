"""The servers, workloads and measurement code of `Benchmarks/wire` and `Benchmarks/latency`."""
