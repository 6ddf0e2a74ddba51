import EngineAPI

/// A named sequence of time-ordered backing indices. New documents go to the last one.
///
///     logs ─┬─ .ds-logs-000001     closed to new documents
///           └─ .ds-logs-000002     the write index
struct DataStream {
  static let kind = "data_stream"
  static let timestamp = "@timestamp"

  let name: String
  var generation: Int
  /// The backing indices, oldest first.
  var indices: [String]
  let template: String

  init(name: String, template: String) {
    self.name = name
    self.template = template
    generation = 1
    indices = [Self.index(of: name, generation: 1)]
  }

  init(name: String, _ json: JSON) {
    self.name = name
    generation = json["generation"]?.int ?? 1
    indices = json["indices"]?.list.compactMap(\.text) ?? []
    template = json["template"]?.text ?? ""
  }

  static func index(of name: String, generation: Int) -> String {
    ".ds-\(name)-" + zeroPadded(generation, width: 6)
  }

  var writeIndex: String { indices.last ?? "" }

  /// The data stream as stored in the log.
  var json: JSON {
    [
      "generation": .int(generation), "indices": .array(indices.map { .string($0) }),
      "template": .string(template),
    ]
  }

  /// - Throws: unless the document has exactly one `@timestamp` value.
  static func checkTimestamp(of document: JSON) throws(SearchError) {
    guard let value = document.value(at: timestamp), value != .null else {
      throw SearchError(
        "mapper_parsing_exception", "failed to parse",
        cause: .illegalArgument("data stream timestamp field [\(timestamp)] is missing"))
    }
    guard value.list.count == 1 else {
      throw SearchError(
        "mapper_parsing_exception", "failed to parse",
        cause: .illegalArgument(
          "data stream timestamp field [\(timestamp)] encountered multiple values"))
    }
  }
}

extension Catalog {
  var dataStreams: [DataStream] {
    (entries[DataStream.kind] ?? [:]).sorted { $0.key < $1.key }
      .map { DataStream(name: $0.key, $0.value) }
  }

  func dataStream(_ name: String) -> DataStream? {
    entries[DataStream.kind]?[name].map { DataStream(name: name, $0) }
  }

  /// The data stream that a backing index belongs to.
  func dataStream(ofIndex name: String) -> DataStream? {
    guard name.hasPrefix(".ds-"), let dash = name.lastIndex(of: "-") else { return nil }
    let stream = dataStream(String(name[..<dash].dropFirst(4)))
    return stream?.indices.contains(name) == true ? stream : nil
  }
}
