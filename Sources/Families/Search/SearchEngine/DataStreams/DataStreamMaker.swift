import EngineAPI

/// Makes data streams, and gives them new indices.
struct DataStreamMaker {
  let call: Call

  init(_ call: Call) { self.call = call }

  /// The template that wants a name to be a stream.
  private func template(for name: String) -> (name: String, template: JSON)? {
    guard let best = IndexMaker(call).composableTemplate(for: name),
      best.template["data_stream"] != nil
    else { return nil }
    return best
  }

  /// - Returns: nil if no template wants it.
  func makeWanted(_ name: String) throws(SearchFault) -> DataStream? {
    guard let template = template(for: name) else { return nil }
    let stream = DataStream(name: name, template: template.name)
    try makeIndex(stream.writeIndex, for: name)
    try save(stream)
    return stream
  }

  func make(_ name: String) throws(SearchFault) {
    try IndexMaker.check(name: name)
    if call.catalog.dataStream(name) != nil {
      throw SearchFault(
        "resource_already_exists_exception", "data_stream [\(name)] already exists")
    }
    if call.catalog.indices[name] != nil || call.catalog.isAlias(name) {
      throw SearchFault(
        "illegal_state_exception",
        "data stream [\(name)] conflicts with index or alias of the same name", status: 500)
    }
    guard try makeWanted(name) != nil else {
      throw .illegalArgument("no matching index template found for data stream [\(name)]")
    }
  }

  private func save(_ stream: DataStream) throws(SearchFault) {
    try call.change(.entry(kind: DataStream.kind, name: stream.name, stream.json))
  }

  private func makeIndex(_ name: String, for stream: String) throws(SearchFault) {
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

  /// Gives a stream a new index to write to.
  /// - Returns: its name.
  func rollOver(_ stream: DataStream) throws(SearchFault) -> String {
    var stream = stream
    stream.generation += 1
    let name = DataStream.index(of: stream.name, generation: stream.generation)
    try makeIndex(name, for: stream.name)
    stream.indices.append(name)
    try save(stream)
    return name
  }

  /// Takes an index out of a stream before it is deleted.
  func forget(_ name: String, in stream: DataStream) throws(SearchFault) {
    var stream = stream
    stream.indices.removeAll { $0 == name }
    try save(stream)
  }

  func delete(_ stream: DataStream) throws(SearchFault) {
    for index in stream.indices where call.catalog.indices[index] != nil {
      try call.change(.deleted(index))
    }
    try call.change(.entry(kind: DataStream.kind, name: stream.name, .null))
  }
}
