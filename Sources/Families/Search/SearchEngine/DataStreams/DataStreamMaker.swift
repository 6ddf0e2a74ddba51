import EngineAPI

/// Creates, rolls over and deletes data streams.
struct DataStreamMaker {
  let call: Call

  init(_ call: Call) { self.call = call }

  /// The best matching index template, if it declares a data stream.
  private func template(for name: String) -> (name: String, template: JSON)? {
    guard let best = IndexMaker(call).composableTemplate(for: name),
      best.template["data_stream"] != nil
    else { return nil }
    return best
  }

  /// - Returns: nil if no data stream template matches the name.
  func autoCreate(_ name: String) throws(SearchError) -> DataStream? {
    guard let template = template(for: name) else { return nil }
    let stream = DataStream(name: name, template: template.name)
    try makeIndex(stream.writeIndex, for: name)
    try save(stream)
    return stream
  }

  func make(_ name: String) throws(SearchError) {
    try IndexMaker.check(name: name)
    if call.catalog.dataStream(name) != nil {
      throw SearchError(
        "resource_already_exists_exception", "data_stream [\(name)] already exists")
    }
    if call.catalog.indices[name] != nil || call.catalog.isAlias(name) {
      throw SearchError(
        "illegal_state_exception",
        "data stream [\(name)] conflicts with index or alias of the same name", status: 500)
    }
    guard try autoCreate(name) != nil else {
      throw .illegalArgument("no matching index template found for data stream [\(name)]")
    }
  }

  private func save(_ stream: DataStream) throws(SearchError) {
    try call.change(.entry(kind: DataStream.kind, name: stream.name, stream.json))
  }

  private func makeIndex(_ name: String, for stream: String) throws(SearchError) {
    let isDescribed = IndexMaker(call).templates(for: stream).contains {
      $0.mappings?["properties"]?[DataStream.timestamp] != nil
    }
    let date: [JSON.Member] = isDescribed ? [] : [.init(DataStream.timestamp, ["type": "date"])]
    let mappings: JSON = [
      "_data_stream_timestamp": ["enabled": true], "properties": .object(date),
    ]
    try IndexMaker(call).make(
      name, .init(settings: IndexSettings(["hidden": true])), like: stream,
      beneath: .init(mappings: mappings))
  }

  /// Creates a new write index for a data stream.
  /// - Returns: the name of the new index.
  func rollOver(_ stream: DataStream) throws(SearchError) -> String {
    var stream = stream
    stream.generation += 1
    let name = DataStream.index(of: stream.name, generation: stream.generation)
    try makeIndex(name, for: stream.name)
    stream.indices.append(name)
    try save(stream)
    return name
  }

  /// Removes a backing index from its data stream before the index is deleted.
  func removeIndex(_ name: String, in stream: DataStream) throws(SearchError) {
    var stream = stream
    stream.indices.removeAll { $0 == name }
    try save(stream)
  }

  func delete(_ stream: DataStream) throws(SearchError) {
    for index in stream.indices where call.catalog.indices[index] != nil {
      try call.change(.deleted(index))
    }
    try call.change(.entry(kind: DataStream.kind, name: stream.name, .null))
  }
}
