import EngineAPI

extension TimeSeriesBuckets {
  /// Inserts the measurements of buckets. A damaged bucket fails the whole command.
  ///
  /// MongoDB refuses a bucket whose `_id` exists. Loupe stores no buckets, so it refuses one if the
  /// collection already has all of its measurements.
  /// - Returns: nil if the command inserts into an ordinary collection.
  static func insert(_ list: BSONView, isOrdered: Bool, _ command: Command) throws(EngineError)
    -> BSONDocument?
  {
    let namespace = try command.namespace()
    guard namespace.collection.utf8.starts(with: prefix.utf8),
      command.catalog.collection(namespace) == nil
    else { return nil }
    guard let buckets = TimeSeriesBuckets(namespace, command.catalog) else {
      throw .server(
        .namespaceNotFound, "\(namespace.text) has no time series collection",
        hint: "Create the collection first, for example from its .metadata.json file.")
    }
    try WriteCommands.checkTransaction(of: command, on: buckets.collection)
    let documents = (list.value.array ?? []).map { $0.document ?? [:] }
    let contents = try documents.map { (bucket) throws(EngineError) in
      try buckets.measurements(in: bucket, command.context)
    }
    let new = try buckets.keys(notStoredAmong: contents.joined(), command.context)
    var (count, errors) = (0, WriteCommands.Errors())
    try command.writer.atomically(in: buckets.collection.namespace) { () throws(EngineError) in
      for (index, measurements) in contents.enumerated() {
        if let id = documents[index]["_id"], !measurements.isEmpty,
          !measurements.contains(where: { new.contains(buckets.key(of: $0)) })
        {
          errors.add(duplicate(id, in: namespace), at: index)
          if isOrdered { break } else { continue }
        }
        for measurement in measurements {
          try measurement.withView { (view) throws(EngineError) in
            try WriteCommands.insert(view.start, into: buckets.collection, command)
          }
        }
        count += 1
      }
    }
    var reply: BSONDocument = ["n": .integer(count)]
    errors.append(to: &reply)
    return reply
  }

  /// Identifies a measurement.
  private func key(of measurement: BSONDocument) -> [UInt8] {
    let key: BSONDocument = [
      "i": measurement["_id"] ?? .null, "t": measurement[timeField] ?? .null,
    ]
    return Array(key.bytes)
  }

  private func keys(
    notStoredAmong measurements: some Sequence<BSONDocument>, _ context: CommandContext
  )
    throws(EngineError) -> Set<[UInt8]>
  {
    var (keys, times, next) = (Set<[UInt8]>(), Set<Int64>(), 0)
    for measurement in measurements {
      try context.spend(bytes: measurement.sizeBytes)
      keys.insert(key(of: measurement))
      if case .date(let time)? = measurement[timeField] { times.insert(time) }
    }
    while let (record, start) = collection.records.next(from: next) {
      next = record + 1
      try context.spend()
      guard case .date(let time)? = BSONView(.document, start).field(timeField)?.value,
        times.contains(time)
      else { continue }
      keys.remove(key(of: BSONDocument(copying: start)))
    }
    return keys
  }

  private static func duplicate(_ id: BSONValue, in namespace: Namespace) -> EngineError {
    var error = EngineError.server(
      .duplicateKey,
      "E11000 duplicate key error collection: \(namespace.text) dup key: "
        + "{ _id: \(ExtendedJSONWriter.text(of: id)) }")
    error.detail = ExtendedJSONWriter.text(
      of: ["keyPattern": ["_id": 1], "keyValue": ["_id": id]] as BSONDocument)
    return error
  }
}
