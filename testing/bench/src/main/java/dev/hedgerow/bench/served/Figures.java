package dev.hedgerow.bench.served;

/** What a call cost on average, and its latency. All times are in microseconds. */
record Figures(double cpu, double compiler, double callsPerSecond, double p50, double p99) {}
