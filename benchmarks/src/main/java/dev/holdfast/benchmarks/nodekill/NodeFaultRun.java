package dev.holdfast.benchmarks.nodekill;

import dev.holdfast.endtoend.LoadReport;

/** The load report of one fault with one proxy. */
record NodeFaultRun(String proxy, NodeFault fault, LoadReport report) {}
