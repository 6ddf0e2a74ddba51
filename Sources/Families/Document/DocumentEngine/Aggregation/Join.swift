import EngineAPI

/// The equality join behind `$lookup` and `$graphLookup`: finds the foreign documents that match
/// each input document.
///
/// The first lookups use an index on the foreign field. After many lookups, the join builds a hash
/// table of the foreign keys, where a lookup takes a quarter of the time.
final class Join {
  private static let tableMin = 256

  private let parser: PipelineParser
  private let namespace: Namespace
  private let collection: Collection?
  private let leading: [BSONValue]
  private var lets: [(name: String, value: BSONValue?)] = []
  private let local: FieldPath
  private let foreign: MatchPath
  private let index: IndexDefinition?
  /// A sparse or descending index on the field alone. It serves only scalars other than null.
  private let scalarIndex: IndexDefinition?
  private var lookupCount = 0
  private lazy var reads = parser.context.reads.entry(for: namespace, field: foreign.text)
  private var encoder = KeyEncoder()
  /// Reusable buffers for building output documents.
  private var spare = BSONWriter()
  private var spareMatches: [UnsafeRawPointer] = []

  /// The hash table of foreign keys, which maps each to record numbers or to positions in
  /// ``documents``.
  private var table: JoinTable?
  /// The results of a view or of `$documents`.
  private var documents: [BSONDocument] = []

  /// - Parameter leading: a `$documents` stage that replaces the foreign collection.
  init(
    _ parser: PipelineParser, from namespace: Namespace, local: String, foreign: String,
    leading: [BSONValue] = []
  ) throws(EngineError) {
    self.leading = leading
    self.parser = parser
    self.namespace = namespace
    self.local = try FieldPath(local)
    _ = try FieldPath(foreign)
    self.foreign = MatchPath(foreign)
    encoder.collation = parser.context.collation
    let found = parser.context.catalog.collection(namespace)
    collection = found.flatMap { $0.isView || !leading.isEmpty ? nil : $0 }
    let definitions = collection?.indexes.map(\.definition) ?? []
    let usable = definitions.filter { definition in
      parser.context.collation == nil && definition.isPlain
        && definition.fields[0].path.isSamePath(as: foreign)
        && definition.partialFilter == nil && definition.collation == nil && !definition.isHidden
        && !definition.fields[0].hasPositionalComponent
    }
    index = usable.first { !$0.fields[0].isDescending && !$0.isSparse }
    scalarIndex = usable.first { $0.fields.count == 1 }
  }

  /// Makes `$documents` run again, with the variables of the next input document.
  func bind(_ values: [(name: String, value: BSONValue?)]) {
    if !leading.isEmpty, !values.isEmpty { (lets, table) = (values, nil) }
  }

  // MARK: - Hash table

  private func makeTable() throws(EngineError) {
    func add(_ table: JoinTable, _ number: Int, _ document: UnsafeRawPointer) throws(EngineError) {
      _ = try foreign.any(in: document) { (view) throws(EngineError) in
        self.encode(view)
        table.add(number, for: self.encoder.bytes)
        return false
      }
    }
    let context = parser.context
    if let collection {
      let keys = JoinTableCache.Keys.matches(path: Array(foreign.text.utf8))
      let entry = context.joinTables.entry(keys, of: collection, encoder.collation)
      table = entry.table
      if table == nil { table = try entry.build(of: collection, context, add) }
      return
    }
    let built = JoinTable()
    documents = try parser.run(leading, over: namespace, lets: lets)
    for (position, document) in documents.enumerated() {
      try document.withView { (view) throws(EngineError) in try add(built, position, view.start) }
    }
    table = built
  }

  /// Encodes a join key. Missing, null and undefined get the same key.
  @inline(__always)
  private func encode(_ view: BSONView?) {
    encoder.clear()
    if let view, view.type != .undefined { encoder.append(view) } else { encoder.append(nil) }
  }

  // MARK: - Lookups

  /// The slot of an index whose entries for the key in `encoder` are exactly its matches. Indexes
  /// can be dropped or become multikey between the batches of a cursor.
  private func usableSlot(in collection: Collection) -> Int? {
    let isArray = encoder.bytes.first == BSONType.array.order
    let isNull = encoder.bytes.first == BSONType.null.order
    guard let definition = index ?? (isArray || isNull ? nil : scalarIndex),
      let slot = collection.indexes.firstIndex(where: { $0.definition === definition })
    else { return nil }
    // A whole array has no key, and a path through an array of scalars has the key null.
    let isInexact = isArray || isNull && definition.fields[0].names.count > 1
    return isInexact && collection.indexes[slot].isMultikey(0) ? nil : slot
  }

  /// Calls `visit` for each foreign document that matches the key in `encoder`.
  private func visitMatches(_ visit: (UnsafeRawPointer) -> Void) throws(EngineError) {
    var matchCount = 0
    try findMatches {
      matchCount += 1
      visit($0)
    }
    guard let collection else { return }
    let reads = reads
    reads.isScanned = index == nil && scalarIndex == nil
    reads.lookupCount += 1
    reads.settledCount += reads.isScanned ? collection.records.count : 2 * matchCount
  }

  private func findMatches(_ visit: (UnsafeRawPointer) -> Void) throws(EngineError) {
    lookupCount += 1
    let metered = collection?.itemRecorder == nil ? nil : collection
    metered?.work.lookups += 1
    if table == nil {
      let index = collection.flatMap(usableSlot)
      let isSmall =
        lookupCount < Self.tableMin
        || lookupCount < (collection?.records.count ?? 0) / 8
      if let collection, let index, parser.context.countsIndexUse, lookupCount == 1 {
        collection.indexes[index].definition.useCount += 1
      }
      if let collection, let index, isSmall {
        let isDescending = collection.indexes[index].definition.fields[0].isDescending
        let range = KeyInterval.stored(point: encoder.bytes, isDescending: isDescending)
        var cursor = KeyCursor(collection.indexes[index].tree, from: range.lower)
        // An array in a later field gives a document several entries for one key.
        let hasDuplicates = collection.indexes[index].arrayDepths.dropFirst().contains { $0 != 0 }
        var seen = Set<Int>()
        range.upper.withUnsafeBytes { upper in
          let end = KeyEntry(upper, record: 0)
          while let entry = cursor.entry, entry.isBefore(end) {
            if !hasDuplicates || seen.insert(entry.record).inserted,
              let document = collection.records.document(entry.record)
            {
              visit(document)
            }
            metered?.work.read += 1
            cursor.next()
          }
        }
        return
      }
      // Save the probe key, because building the table overwrites the encoder.
      let key = encoder.bytes
      try makeTable()
      if let metered { metered.work.read += metered.records.count }
      encoder.bytes = key
    }
    for number in table?[encoder.bytes] ?? [] {
      if collection != nil {
        if let document = table?.records?.document(number) { visit(document) }
      } else {
        documents[number].withView { visit($0.start) }
      }
    }
  }

  /// Calls `visit` once for each foreign document that matches `document`.
  private func visitMatches(of document: UnsafeRawPointer, _ visit: (UnsafeRawPointer) -> Void)
    throws(EngineError)
  {
    let (view, isExact) = local.view(in: document)
    if isExact, view?.type != .array {
      encode(view)
      return try visitMatches(visit)
    }
    var seen: Set<UInt> = []
    var hasValue = false
    try local.visitElements(in: document) { (value) throws(EngineError) in
      hasValue = true
      encode(value)
      try visitMatches { if seen.insert(UInt(bitPattern: $0)).inserted { visit($0) } }
    }
    guard !hasValue else { return }
    encode(nil)
    try visitMatches(visit)
  }

  func matches(_ document: UnsafeRawPointer) throws(EngineError) -> [BSONDocument] {
    var found: [BSONDocument] = []
    try visitMatches(of: document) { found.append(BSONDocument(copying: $0)) }
    return found
  }

  /// The matches of one value. Unlike in `$lookup`, null does not match a missing field.
  func matches(value: BSONValue) throws(EngineError) -> [BSONDocument] {
    var found: [BSONDocument] = []
    encoder.clear()
    encoder.append(value.isNull ? nil : value)
    try visitMatches { found.append(BSONDocument(copying: $0)) }
    guard value.isNull else { return found }
    var present: [BSONDocument] = []
    for match in found {
      let hasField = try match.withView { (view) throws(EngineError) in
        try foreign.any(in: view.start) { $0 != nil }
      }
      if hasField { present.append(match) }
    }
    return present
  }

  /// Emits the document with an array of its matches in `target`, or once per match if the result
  /// is unwound.
  func attach(
    to document: UnsafeRawPointer, as target: FieldName, _ shape: MatchShape,
    _ take: (UnsafeRawPointer) throws(EngineError) -> Bool
  ) throws(EngineError) -> Bool {
    // Move the buffers out of `self` while the callbacks use them.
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
    let following = Self.copyFields(of: document, before: target, to: &writer)
    guard shape.isUnwound else {
      try parser.context.check(
        .lookup, sizeBytes: matches.reduce(0) { $0 + BSONView(.document, $1).sizeBytes })
      writer.begin(target.text, .array)
      for (index, match) in matches.enumerated() {
        writer.append(index: index, BSONView(.document, match))
      }
      writer.end()
      writer.bytes.append(contentsOf: following)
      return try writer.finish(take)
    }
    if matches.isEmpty {
      writer.bytes.append(contentsOf: following)
      return try writer.finish(take)
    }
    let count = writer.bytes.count
    for match in matches {
      writer.truncate(to: count)
      writer.append(UnsafeRawBufferPointer(target.bytes), BSONView(.document, match))
      writer.bytes.append(contentsOf: following)
      if try !writer.finish(take) { return false }
    }
    return true
  }

  /// - Returns: the encoded fields that follow the target, if the document already has it.
  private static func copyFields(
    of document: UnsafeRawPointer, before target: FieldName, to writer: inout BSONWriter
  ) -> UnsafeRawBufferPointer {
    let end = document + (BSONView(.document, document).sizeBytes - 1)
    let old = target.find(in: document)
    let cut = old.map { $0.start - (target.count + 2) } ?? end
    let rest = old.map { $0.start + $0.sizeBytes } ?? end
    writer.bytes.append(
      contentsOf: UnsafeRawBufferPointer(start: document + 4, count: cut - document - 4))
    return UnsafeRawBufferPointer(start: rest, count: end - rest)
  }
}
