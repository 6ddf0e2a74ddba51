import EngineAPI

extension PreparedQuery {
  /// In a debug build, asserts that an index scan that replaces a sort has the sort's order.
  func checkingOrder(_ sort: BSONDocument, _ next: any Stage) throws(EngineError) -> any Stage {
    #if DEBUG
      guard !sort.isEmpty, !plan.needsSort, case .index = plan.path, let collection,
        let engine = context.engine, context.catalog === engine.catalog
      else { return next }
      let (pattern, lastWrite) = (try SortPattern(sort), engine.operations.last)
      var encoder = KeyEncoder(collation: context.collation)
      var previous: [UInt8] = []
      return MapStage(next) { [weak engine] (document, metadata, next) throws(EngineError) in
        // A write between two batches of a cursor may change a document's sort key.
        if engine?.operations.last == lastWrite,
          let whole = collection.records.document(metadata.record)
        {
          try pattern.key(whole, metadata, &encoder)
          assert(
            !encoder.bytes.lexicographicallyPrecedes(previous), "an index scan is out of order")
          previous = encoder.bytes
        }
        return try next.take(document, metadata)
      }
    #else
      return next
    #endif
  }
}
