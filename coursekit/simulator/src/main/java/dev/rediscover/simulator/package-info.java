/// Runs nodes in virtual time, where one seed gives all that happens: the network, the disks, the
/// crashes, the clients, and the settings of the nodes.
///
/// ```
///   Simulation ── seeds ──> Run ── events ──> Machine ── effects ──> Network, Connections, Processes
///        │                   └── Judges (the invariants, after each event)
///        └── of the first that breaks: Shrinker ──> Trace ──> Page, BrokenInvariant
/// ```
///
/// This package is the API, and `raft` builds the Raft test harness on it. The other subpackages
/// are internal. Each uses the API's types and only the subpackages listed before it:
///
/// - `disk`: the page cache, durable contents and power loss behind [SimulatedDisk]
/// - `trace`: the recorded steps of a run, and messages as text
/// - `schedule`: the faults and requests that a seed plans
/// - `run`: the event loop of one run, with its nodes and network
/// - `search`: sweeps over many seeds, and the shrinking of a failure
/// - `viewer`: the HTML page that shows a trace
///
/// How a scenario is written stands in `docs/simulation.md`. The same seed gives the same run, event
/// for event; each run's hash says so.
///
/// What is not simulated: threads and the memory model of the JVM, real disks and sockets, and time
/// that passes while a node computes: a step takes none.
///
/// Thread: a run has one.
package dev.rediscover.simulator;
