import EngineAPI

extension TimeSeriesBuckets {
  /// Inserts the measurements of buckets, all or none.
  /// - Returns: nil if the command inserts into an ordinary collection.
  static func insert(_ list: BSONView, _ command: Command) throws(EngineError) -> BSONDocument? {
    let namespace = try command.namespace()
    guard namespace.collection.utf8.starts(with: prefix.utf8),
      command.catalog.collection(namespace) == nil
    else { return nil }
    guard let buckets = TimeSeriesBuckets(namespace, command.catalog) else {
      throw .server(
        .namespaceNotFound, "\(namespace.text) has no time series collection",
        hint: "Create the collection first, for example from its .metadata.json file.")
    }
    let documents = list.value.array ?? []
    try command.writer.atomically(in: buckets.collection.namespace) { () throws(EngineError) in
      for bucket in documents {
        for measurement in try buckets.measurements(in: bucket.document ?? [:], command.context) {
          try command.context.spend(bytes: measurement.sizeBytes)
          try measurement.withView { (view) throws(EngineError) in
            try Writing.insert(view.start, into: buckets.collection, command)
          }
        }
      }
    }
    return ["n": .integer(documents.count)]
  }
}
