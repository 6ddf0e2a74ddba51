import EngineAPI

/// LATENCY: reports on command latency.
enum LatencyCommand {
  static func run(_ call: Call) throws(EngineError) -> Reply {
    let events = call.keyspace.latency.events
    switch call[1].text.lowercased() {
    case "latest":
      return .array(
        events.compactMap { event in
          event.samples.last.map { last in
            .array([
              .text(event.name), .integer(last.time), .integer(last.milliseconds),
              .integer(event.greatest),
            ])
          }
        })
    case "history":
      guard call.count == 3 else { throw .wrongArgumentCount("latency|history") }
      let samples = events.first { $0.name == call[2].text }?.samples ?? []
      return .array(samples.map { .array([.integer($0.time), .integer($0.milliseconds)]) })
    case "graph":
      guard call.count == 3 else { throw .wrongArgumentCount("latency|graph") }
      guard let event = events.first(where: { $0.name == call[2].text }) else {
        throw .reply("ERR No samples available for event '\(call[2].text)'", .reference)
      }
      return .text(graph(event.samples, greatest: event.greatest, name: event.name, call.now))
    case "reset":
      let names = call.words(from: 2).map(\.text)
      return .integer(Int64(call.keyspace.latency.remove(names)))
    case "doctor": return .text(advice(call) + "\n")
    case "histogram": return histogram(call)
    case "help": return .array(helpLines.map(Reply.status))
    default: throw .unknownSubcommand(call[1], of: "latency")
    }
  }

  private static let helpLines = [
    "LATENCY <subcommand> [<arg> [value] [opt] ...]. Subcommands are:",
    "DOCTOR",
    "    Return a human readable latency analysis report.",
    "GRAPH <event>",
    "    Return an ASCII latency graph for the <event> class.",
    "HISTORY <event>",
    "    Return time-latency samples for the <event> class.",
    "LATEST",
    "    Return the latest latency samples for all events.",
    "RESET [<event> ...]",
    "    Reset latency data of one or more <event> classes.",
    "    (default: reset all data for all event classes)",
    "HISTOGRAM [COMMAND ...]",
    "    Return a cumulative distribution of commands' latencies in histogram format.",
    "HELP",
    "    Print this help.",
  ]

  /// Draws one bar per sample, scaled so that the longest is 40 characters wide.
  private static func graph(
    _ samples: [LatencyMonitor.Sample], greatest: Int64, name: String, _ now: Int64
  ) -> String {
    let head = "\(name) - high \(greatest) ms, low \(samples.map(\.milliseconds).min() ?? 0) ms"
    let lines = samples.suffix(20).map { sample in
      let width = max(1, Int(sample.milliseconds * 40 / max(greatest, 1)))
      return String(repeating: "#", count: width)
        + " \(sample.milliseconds) ms, \(max(0, now / 1000 - sample.time))s ago"
    }
    return ([head] + lines).joined(separator: "\n") + "\n"
  }

  private static func advice(_ call: Call) -> String {
    guard call.keyspace.settings.pointee.latencyThresholdMilliseconds > 0 else {
      return
        "Latency monitoring is off. `CONFIG SET latency-monitor-threshold 100` records events "
        + "that take longer than 100 ms. LATENCY HISTOGRAM shows command latencies so far."
    }
    let events = call.keyspace.latency.events
    guard !events.isEmpty else { return "No command has exceeded the threshold so far." }
    return events.map { event in
      let total = event.samples.reduce(0) { $0 + $1.milliseconds }
      return "\(event.name): \(event.samples.count) latency spikes (average "
        + "\(total / Int64(max(event.samples.count, 1)))ms). "
        + "Worst all time event \(event.greatest)ms."
    }.joined(separator: "\n") + "\nSLOWLOG GET shows the commands."
  }

  private static func histogram(_ call: Call) -> Reply {
    let wanted = call.words(from: 2).map { $0.text.lowercased() }
    var fields: [Reply] = []
    for (index, command) in CommandTable.shared.commands.enumerated() {
      let counts = call.keyspace.statistics.pointee.commands[index]
      guard counts.calls > 0, wanted.isEmpty || wanted.contains(command.name) else { continue }
      let buckets = call.keyspace.statistics.pointee.latencyHistogram(of: index).flatMap {
        [Reply.integer(Int64($0.microseconds)), .integer(Int64($0.count))]
      }
      fields.append(.text(command.name))
      fields.append(
        call.client.fields([
          .text("calls"), .integer(Int64(counts.calls)), .text("histogram_usec"),
          call.client.fields(buckets),
        ]))
    }
    return call.client.fields(fields)
  }
}
