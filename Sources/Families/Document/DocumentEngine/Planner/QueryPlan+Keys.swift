import EngineAPI

extension QueryPlan {
  /// Replaces each document by its index key, for `returnKey`.
  func returningKeys(of collection: Collection, _ next: any Stage) -> any Stage {
    let definitions = collection.indexes.map(\.definition)
    return MapStage(next) { (document, metadata, next) throws(EngineError) in
      try indexKey(of: document, definitions).withView { (key) throws(EngineError) in
        try next.take(key.start, metadata)
      }
    }
  }

  /// The key through which this plan finds a document. It is empty after a collection scan.
  private func indexKey(of document: UnsafeRawPointer, _ definitions: [IndexDefinition])
    throws(EngineError) -> BSONDocument
  {
    switch path {
    case .identity: return ["_id": BSONDocument(copying: document)["_id"] ?? .null]
    case .text, .near:
      throw .server(.commandNotSupported, "returnKey is not supported with $text or $near")
    default: break
    }
    for scan in path.scans {
      let definition = definitions[scan.index]
      var key = BSONDocument()
      for field in scan.fields {
        let isHashed = definition.fields.contains { $0.path == field.path && $0.kind == .hashed }
        var values = try Self.keyValues(of: field, in: document)
        if isHashed { values = values.map { .int64(ValueHash.hash($0)) } }
        let collation = field.path == "$_path" ? nil : definition.collation
        let inside = values.map { (value: $0, bytes: KeyInterval.key($0, collation)) }
          .filter { found in field.intervals.contains { $0.contains(found.bytes) } }
          .sorted { $0.bytes.lexicographicallyPrecedes($1.bytes) }
        guard let first = field.isDescending == scan.isForward ? inside.last : inside.first
        else { break }
        key.append(field.path, first.value)
      }
      if key.count == scan.fields.count { return key }
    }
    return [:]
  }

  /// The values that a document contributes to one field of an index.
  private static func keyValues(of field: IndexScan.Field, in document: UnsafeRawPointer)
    throws(EngineError) -> [BSONValue]
  {
    if field.path == "$_path" { return field.intervals.map(\.lowerEnd.value) }
    var values: [BSONValue] = []
    _ = try MatchPath(field.path, traversesLeafArray: false).any(in: document) { view in
      let value = view?.value ?? .null
      values += value.array.map { $0.isEmpty ? [.undefined] : $0 } ?? [value]
      return false
    }
    return values.isEmpty ? [.null] : values
  }
}
