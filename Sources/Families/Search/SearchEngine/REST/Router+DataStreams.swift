import EngineAPI
import RegularExpressions

extension Router {
  static let dataStreamRoutes: [(String, Handler)] = [
    ("PUT /_data_stream/:name", createStream), ("GET /_data_stream", streams),
    ("GET /_data_stream/_stats", streamStatistics), ("GET /_data_stream/:name", streams),
    ("DELETE /_data_stream/:name", deleteStreams),
    ("GET /_data_stream/:name/_stats", streamStatistics),
  ]

  private static func createStream(_ call: Call) throws(SearchError) -> Response {
    try call.acceptTimeouts()
    try DataStreamMaker(call).make(call.arguments["name"] ?? "")
    return Response(status: 200, acknowledged)
  }

  private static func matchingStreams(_ call: Call) throws(SearchError) -> [DataStream] {
    try call.acceptTimeouts()
    // A data stream is never closed or hidden.
    var expansion = Call.Expansion()
    try expansion.readWildcards(call.url)
    let parts = (call.arguments["name"] ?? "*").split(separator: ",").map(String.init)
    for part in parts where !part.contains("*") && call.catalog.dataStream(part) == nil {
      throw .noIndex(part)
    }
    let globs = parts.filter { expansion.includesOpen || !$0.contains("*") }.map { Glob($0) }
    return call.catalog.dataStreams.filter { stream in globs.contains { $0.matches(stream.name) } }
  }

  private static func streams(_ call: Call) throws(SearchError) -> Response {
    let list = try matchingStreams(call).map { stream -> JSON in
      let indices = stream.indices.compactMap { call.catalog.indices[$0] }
      let isGreen = indices.allSatisfy { $0.replicaCount == 0 }
      return [
        "name": .string(stream.name), "timestamp_field": ["name": .string(DataStream.timestamp)],
        "indices": .array(
          indices.map { ["index_name": .string($0.name), "index_uuid": .string($0.uuid)] }),
        "generation": .int(stream.generation), "status": isGreen ? "GREEN" : "YELLOW",
        "template": .string(stream.template),
      ]
    }
    return Response(status: 200, ["data_streams": .array(list)])
  }

  private static func deleteStreams(_ call: Call) throws(SearchError) -> Response {
    for stream in try matchingStreams(call) { try DataStreamMaker(call).delete(stream) }
    return Response(status: 200, acknowledged)
  }

  private static func streamStatistics(_ call: Call) throws(SearchError) -> Response {
    let streams = try matchingStreams(call)
    var total = 0
    let list = streams.map { stream -> JSON in
      let indices = stream.indices.compactMap { call.catalog.indices[$0] }
      let size = indices.reduce(0) { $0 + $1.readers.reduce(0) { $0 + $1.segment.sizeBytes } }
      total += size
      let latest = indices.flatMap(\.readers).compactMap {
        $0.segment.fields[DataStream.timestamp]?.numbers?.values.max()
      }.max()
      return [
        "data_stream": .string(stream.name), "backing_indices": .int(indices.count),
        "store_size_bytes": .int(size), "maximum_timestamp": .int(latest ?? 0),
      ]
    }
    return Response(
      status: 200,
      [
        "_shards": shards(streams.flatMap(\.indices).compactMap { call.catalog.indices[$0] }),
        "data_stream_count": .int(streams.count),
        "backing_indices": .int(streams.reduce(0) { $0 + $1.indices.count }),
        "total_store_size_bytes": .int(total), "data_streams": .array(list),
      ])
  }
}
