import EngineAPI

/// The trace of a driver's request, as shown in `system_traces`.
///
/// Steps are recorded when the request ends, so the `source_elapsed` of each is the whole duration.
struct QueryTrace: Equatable, Sendable {
  static let countMax = 100

  /// The tracing session ID, a timeuuid.
  var id: [UInt8]
  var request: String
  var consistency: String
  var client: InetEndpoint
  var server: InetEndpoint
  var startedMilliseconds: Int64
  var durationMicroseconds: Int32
  var steps: [String]

  /// The row of `system_traces.sessions`.
  var cells: [String: [UInt8]?] {
    let parameters = [("consistency_level", consistency), ("query", request)]
    return [
      "session_id": id, "client": client.address, "command": Array("QUERY".utf8),
      "coordinator": server.address, "coordinator_port": BigEndian.bytes(server.port),
      "duration": BigEndian.bytes(durationMicroseconds),
      "parameters": Composite.value(
        ofEntries: parameters.map { .init(key: Array($0.0.utf8), value: Array($0.1.utf8)) }),
      "request": Array("Execute CQL3 query".utf8),
      "started_at": BigEndian.bytes(startedMilliseconds),
    ]
  }

  /// The rows of `system_traces.events`.
  var eventCells: [[String: [UInt8]?]] {
    let start = UInt64(bitPattern: startedMilliseconds &* 10_000 &+ UUIDValue.ticksTo1970)
    return steps.enumerated().map { index, step in
      [
        "session_id": id,
        "event_id": UUIDValue.timeUUID(ticks: start + UInt64(index), lower: 1 << 63),
        "activity": Array(step.utf8), "source": server.address,
        "source_port": BigEndian.bytes(server.port),
        "source_elapsed": BigEndian.bytes(durationMicroseconds), "thread": Array("main".utf8),
      ]
    }
  }
}
