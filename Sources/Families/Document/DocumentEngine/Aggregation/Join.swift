import EngineAPI

/// Finds the documents of another collection whose field equals that of a document: what `$lookup`
/// and `$graphLookup` do for each of theirs.
///
/// An index on the field serves the first of them. Where many come, a table of all keys of the
/// other collection is made once: looking up in it takes a quarter of the time.
final class Join {
  private static let tableMin = 256

  private let parser: PipelineParser
  private let namespace: Namespace
  private let collection: Collection?
  private let local: FieldPath
  private let foreign: MatchPath
  private let index: Int?
  private var lookupCount = 0
  private var encoder = KeyEncoder()
  /// Memory for documents that are handed on.
  private var spare = BSONWriter()
  private var spareMatches: [UnsafeRawPointer] = []

  /// Keys of the other collection with the places of their documents.
  private var table: KeyTable?
  private var places: [[Int32]] = []
  /// Documents of a view, or records of a collection.
  private var documents: [BSONDocument] = []
  private var records: [Int] = []

  init(_ parser: PipelineParser, from namespace: Namespace, local: String, foreign: String)
    throws(EngineError)
  {
    self.parser = parser
    self.namespace = namespace
    self.local = try FieldPath(local)
    _ = try FieldPath(foreign)
    self.foreign = MatchPath(foreign)
    let found = parser.context.catalog.collection(namespace)
    collection = found.flatMap { $0.isView ? nil : $0 }
    index = collection?.indexes.firstIndex { index in
      let definition = index.definition
      return definition.isPlain && definition.fields[0].path == foreign
        && !definition.fields[0].isDescending && !definition.isSparse
        && definition.partialFilter == nil && definition.collation == nil && !definition.isHidden
    }
  }

  // MARK: - The table

  private func makeTable() throws(EngineError) {
    var table = KeyTable()
    func add(_ document: UnsafeRawPointer, _ place: Int) throws(EngineError) {
      let place = Int32(truncatingIfNeeded: place)
      _ = try foreign.any(in: document) { (view) throws(EngineError) in
        self.encode(view)
        let (key, isNew) = self.encoder.bytes.withUnsafeBytes { table.insert($0) }
        if isNew { self.places.append([]) }
        if self.places[key].last != place { self.places[key].append(place) }
        return false
      }
    }
    if let collection {
      var next = 0
      while let (record, document) = collection.records.next(from: next) {
        next = record + 1
        try add(document, records.count)
        records.append(record)
        if record & 1023 == 0 { try parser.context.poll() }
      }
    } else {
      documents = try parser.run([], over: namespace)
      for (place, document) in documents.enumerated() {
        try document.withView { (view) throws(EngineError) in try add(view.start, place) }
      }
    }
    self.table = table
  }

  /// What is missing, null and undefined are all the same.
  @inline(__always)
  private func encode(_ view: BSONView?) {
    encoder.clear()
    if let view, view.type != .undefined { encoder.append(view) } else { encoder.append(nil) }
  }

  // MARK: - Looking up

  /// Visits what matches the key in the encoder.
  private func visitMatches(_ visit: (UnsafeRawPointer) -> Void) throws(EngineError) {
    lookupCount += 1
    if table == nil {
      let isSmall =
        lookupCount < Self.tableMin
        || lookupCount < (collection?.records.count ?? 0) / 8
      if let collection, let index, isSmall {
        let range = KeyRange(prefix: encoder.bytes)
        var cursor = KeyCursor(collection.indexes[index].tree, from: range.lower)
        range.upper.withUnsafeBytes { upper in
          let end = KeyEntry(upper, record: 0)
          while let entry = cursor.entry, entry.isBefore(end) {
            if let document = collection.records.document(entry.record) { visit(document) }
            cursor.next()
          }
        }
        return
      }
      // The key that is looked for gives way to those of the table.
      let key = encoder.bytes
      try makeTable()
      encoder.bytes = key
    }
    guard let key = encoder.bytes.withUnsafeBytes({ table?.find($0) }) else { return }
    for place in places[key] {
      if let collection {
        if let document = collection.records.document(records[Int(place)]) { visit(document) }
      } else {
        documents[Int(place)].withView { visit($0.start) }
      }
    }
  }

  /// Calls for each match of a document, once.
  private func visitMatches(of document: UnsafeRawPointer, _ visit: (UnsafeRawPointer) -> Void)
    throws(EngineError)
  {
    let (view, isExact) = local.view(in: document)
    if isExact, view?.type != .array {
      encode(view)
      return try visitMatches(visit)
    }
    let values = local.value(in: document)?.array ?? []
    var seen: Set<UInt> = []
    for value in values {
      encoder.clear()
      encoder.append(value.isNull ? nil : value)
      try visitMatches { match in if seen.insert(UInt(bitPattern: match)).inserted { visit(match) }
      }
    }
  }

  func matches(_ document: UnsafeRawPointer) throws(EngineError) -> [BSONDocument] {
    var found: [BSONDocument] = []
    try visitMatches(of: document) { found.append(BSONDocument(copying: $0)) }
    return found
  }

  func matches(value: BSONValue) throws(EngineError) -> [BSONDocument] {
    var found: [BSONDocument] = []
    encoder.clear()
    encoder.append(value.isNull ? nil : value)
    try visitMatches { found.append(BSONDocument(copying: $0)) }
    return found
  }

  /// Hands a document on with the list of its matches in a field, or once for each of them.
  func attach(
    to document: UnsafeRawPointer, as target: FieldName, _ shape: MatchShape,
    _ take: (UnsafeRawPointer) throws(EngineError) -> Bool
  ) throws(EngineError) -> Bool {
    // The memory is taken out while others look at it.
    var (writer, matches) = (BSONWriter(capacity: 0), [UnsafeRawPointer]())
    swap(&writer, &spare)
    swap(&matches, &spareMatches)
    defer {
      swap(&writer, &spare)
      swap(&matches, &spareMatches)
    }
    matches.removeAll(keepingCapacity: true)
    try visitMatches(of: document) { matches.append($0) }
    if shape.isUnwound, matches.isEmpty, !shape.keepsUnmatched { return true }
    writer.clear()
    Self.copyFields(of: document, besides: target, shape, to: &writer)
    guard shape.isUnwound else {
      writer.begin(target.text, .array)
      for (index, match) in matches.enumerated() {
        writer.append(index: index, BSONView(.document, match))
      }
      writer.end()
      return try writer.finish(take)
    }
    if matches.isEmpty { return try writer.finish(take) }
    let count = writer.bytes.count
    for match in matches {
      writer.shorten(to: count)
      writer.append(UnsafeRawBufferPointer(target.bytes), BSONView(.document, match))
      if try !writer.finish(take) { return false }
    }
    return true
  }

  private static func copyFields(
    of document: UnsafeRawPointer, besides target: FieldName, _ shape: MatchShape,
    to writer: inout BSONWriter
  ) {
    if let fields = shape.fields {
      for name in fields {
        guard let view = name.find(in: document) else { continue }
        writer.append(UnsafeRawBufferPointer(name.bytes), view)
      }
    } else if target.find(in: document) == nil {
      let whole = BSONView(.document, document).bytes
      writer.bytes.append(contentsOf: whole[4..<(whole.count - 1)])
    } else {
      var elements = BSONElements(document)
      while let element = elements.next() {
        if !target.matches(element) { writer.append(element) }
      }
    }
  }
}
