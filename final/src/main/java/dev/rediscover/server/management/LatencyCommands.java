package dev.rediscover.server.management;

import static dev.rediscover.command.CommandFlag.ADMIN;
import static dev.rediscover.command.CommandFlag.LOADING;
import static dev.rediscover.command.CommandFlag.NOSCRIPT;
import static dev.rediscover.command.CommandFlag.STALE;
import static dev.rediscover.command.KeySpec.NONE;
import static dev.rediscover.types.MapReply.field;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.command.Command;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.Help;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.ops.CommandStats;
import dev.rediscover.ops.Latencies;
import dev.rediscover.ops.LatencyEvents;
import dev.rediscover.ops.LatencyGraph;
import dev.rediscover.ops.LatencyReport;
import dev.rediscover.ops.LatencySeries;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.LongSupplier;

/// LATENCY: how long commands take, and what took longer than `latency-monitor-threshold`.
///
/// Thread: engine.
record LatencyCommands(
    CommandTable table, CommandStats stats, LatencyEvents events, LongSupplier clock) {
  void addRows() {
    CommandRows rows =
        new CommandRows(table, CommandGroup.SERVER)
            .container("LATENCY", "2.8.13", "Reports latency measurements.");
    rows.add("DOCTOR", 2, NONE, this::doctor, ADMIN, NOSCRIPT, LOADING, STALE)
        .doc("2.8.13", "O(1)", "Returns an analysis of latency spikes.")
        .tips("nondeterministic_output", "request_policy:all_nodes", "response_policy:special");
    rows.add("GRAPH", 3, NONE, this::graph, ADMIN, NOSCRIPT, LOADING, STALE)
        .doc("2.8.13", "O(1)", "Plots an event's latency samples.")
        .tips("nondeterministic_output", "request_policy:all_nodes", "response_policy:special")
        .syntax("event");
    rows.add("HISTOGRAM", -2, NONE, this::histogram, ADMIN, NOSCRIPT, LOADING, STALE)
        .doc("7.0.0", "O(N) for N commands returned", "Returns per-command latency histograms.")
        .tips("nondeterministic_output", "request_policy:all_nodes", "response_policy:special")
        .syntax("[command ...]");
    rows.add("HISTORY", 3, NONE, this::history, ADMIN, NOSCRIPT, LOADING, STALE)
        .doc("2.8.13", "O(1)", "Returns an event's latency samples.")
        .tips("nondeterministic_output", "request_policy:all_nodes", "response_policy:special")
        .syntax("event");
    rows.add("LATEST", 2, NONE, this::latest, ADMIN, NOSCRIPT, LOADING, STALE)
        .doc("2.8.13", "O(1)", "Returns the latest sample of each event.")
        .tips("nondeterministic_output", "request_policy:all_nodes", "response_policy:special");
    rows.add("RESET", -2, NONE, this::reset, ADMIN, NOSCRIPT, LOADING, STALE)
        .doc("2.8.13", "O(1)", "Clears the samples of some or all events.")
        .tips("request_policy:all_nodes", "response_policy:agg_sum")
        .syntax("[event ...]");
    rows.add("HELP", 2, NONE, LatencyCommands::help, LOADING, STALE)
        .doc("2.8.13", "O(1)", "Describes the subcommands.");
  }

  private void latest(Call call, RespWriter reply) {
    reply.array(events.byEvent().size());
    events
        .byEvent()
        .forEach((event, series) -> {
          reply.array(4);
          reply.bulk(event);
          reply.integer(series.latest().second());
          reply.integer(series.latest().millis());
          reply.integer(series.worstMillis());
        });
  }

  private void history(Call call, RespWriter reply) {
    LatencySeries series = events.byEvent().get(call.word(2).toString());
    List<LatencySeries.Sample> samples = series == null ? List.of() : series.samples();
    reply.array(samples.size());
    samples.forEach(sample -> {
      reply.array(2);
      reply.integer(sample.second());
      reply.integer(sample.millis());
    });
  }

  private void reset(Call call, RespWriter reply) {
    if (call.count() == 2) {
      reply.integer(events.reset());
      return;
    }
    int count = 0;
    for (int i = 2; i < call.count(); i++) {
      count += events.reset(call.word(i).toString()) ? 1 : 0;
    }
    reply.integer(count);
  }

  private void graph(Call call, RespWriter reply) {
    String event = call.word(2).toString();
    LatencySeries series = events.byEvent().get(event);
    if (series == null) {
      throw new RespError("ERR No samples available for event '" + event + "'");
    }
    reply.verbatim("txt", Slice.of(LatencyGraph.of(event, series, clock.getAsLong())));
  }

  private void doctor(Call call, RespWriter reply) {
    reply.verbatim("txt", Slice.of(LatencyReport.of(events, clock.getAsLong())));
  }

  /// `LATENCY HISTOGRAM [command ...]`: those that have been timed, a container's subcommands for it.
  private void histogram(Call call, RespWriter reply) {
    List<Command> shown = new ArrayList<>();
    if (call.count() == 2) {
      addTimed(table.all(), shown);
    }
    for (int i = 2; i < call.count(); i++) {
      CommandTable.Row named = table.find(call.word(i).toString());
      if (named != null) {
        addTimed(List.of(named), shown);
      }
    }
    reply.map(shown.size());
    for (Command command : shown) {
      reply.bulk(command.name());
      show(stats.latencies(command), reply);
    }
  }

  private void addTimed(Collection<CommandTable.Row> rows, List<Command> timed) {
    for (CommandTable.Row row : rows) {
      if (stats.latencies(row.command()) != null) {
        timed.add(row.command());
      }
      if (row.subcommands() != null) {
        addTimed(row.subcommands().all(), timed);
      }
    }
  }

  private static void show(Latencies latencies, RespWriter reply) {
    List<Latencies.Step> steps = latencies.steps();
    reply.map(2);
    field(reply, "calls", latencies.total());
    reply.bulk("histogram_usec");
    reply.map(steps.size());
    for (Latencies.Step step : steps) {
      reply.integer(step.micros());
      reply.integer(step.count());
    }
  }

  private static void help(Call call, RespWriter reply) {
    Help.write(
        reply,
        "LATENCY",
        "DOCTOR",
        "Return an analysis of latency spikes, with advice.",
        "GRAPH <event>",
        "Return an ASCII graph of the event's samples.",
        "HISTOGRAM [<command> ...]",
        "Return cumulative latency histograms in microseconds (default: all commands).",
        "HISTORY <event>",
        "Return the event's samples as timestamps and latencies in milliseconds.",
        "LATEST",
        "Return the latest sample and the maximum latency of each event.",
        "RESET [<event> ...]",
        "Clear the samples of the given events (default: all events).");
  }
}
