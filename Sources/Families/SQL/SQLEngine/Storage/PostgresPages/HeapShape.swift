import EngineAPI

/// The parts of a table's definition that decide where its tuples go.
struct HeapShape: Equatable, Sendable {
  var tuples: TupleLayout
  var fillFactor = 100
  /// The columns that any index uses. An update that changes one cannot be HOT.
  var indexedAttributes: [Int] = []

  /// The space that `fillfactor` keeps free in each page for updates.
  var reservedSizeBytes: Int { HeapBlock.sizeBytes * (100 - fillFactor) / 100 }
}

extension HeapShape {
  init(_ relation: Relation, _ session: any StorageContext) {
    tuples = TupleLayout(relation, session)
    fillFactor = Int(StorageOptions.number("fillfactor", in: relation.options)?.rounded() ?? 100)
    var used: Set<ColumnID> = []
    for case let index? in relation.indexes.map(session.catalog.index) {
      for key in index.keys { key.bound.collectDeep(into: &used) }
      index.predicate?.bound.collectDeep(into: &used)
      used.formUnion(index.included)
    }
    indexedAttributes = relation.columns.indices.filter(used.contains)
  }

  init(_ reader: inout RecordReader) throws(RecordError) {
    let columns = try reader.list { (reader) throws(RecordError) in
      let (size, alignment) = (try reader.number(UInt16.self), try reader.byte())
      guard [1, 2, 4, 8].contains(alignment),
        let storage = ColumnLayout.Storage(rawValue: try reader.byte()),
        let form = ColumnLayout.Form(rawValue: try reader.byte())
      else { throw reader.makeError("a column layout is invalid") }
      return ColumnLayout(
        fixedSizeBytes: Int(size), alignmentBytes: Int(alignment), storage: storage, form: form)
    }
    tuples = TupleLayout(columns: columns, toastTargetBytes: try reader.index())
    fillFactor = min(100, try reader.index())
    indexedAttributes = try reader.list { (reader) throws(RecordError) in try reader.index() }
  }

  func append(to bytes: inout [UInt8]) {
    bytes.append(list: tuples.columns) { bytes, column in
      bytes.append(count: column.fixedSizeBytes)
      bytes += [UInt8(column.alignmentBytes), column.storage.rawValue, column.form.rawValue]
    }
    bytes.append(count: tuples.toastTargetBytes)
    bytes.append(count: fillFactor)
    bytes.append(list: indexedAttributes) { $0.append(count: $1) }
  }
}

extension TupleLayout {
  /// The sizes without TOAST of a batch of rows, computed column by column.
  func plainSizes(of vectors: [ColumnVector], count: Int) -> [Int] {
    var ends = [Int](repeating: 0, count: count)
    var hasNulls = [Bool](repeating: vectors.count < columns.count, count: count)
    ends.withUnsafeMutableBufferPointer { ends in
      for (column, vector) in zip(columns, vectors) {
        column.advance(ends, past: vector)
        if vector.hasNulls { for row in 0..<count where vector.nulls[row] { hasNulls[row] = true } }
      }
      let (short, long) = (headerSizeBytes(hasNulls: false), headerSizeBytes(hasNulls: true))
      for row in 0..<count { ends[row] &+= hasNulls[row] ? long : short }
    }
    return ends
  }
}

extension ColumnLayout {
  /// Moves the end of each row past its value in this column.
  fileprivate func advance(_ ends: UnsafeMutableBufferPointer<Int>, past vector: ColumnVector) {
    @inline(__always) func add(_ data: (Int) -> Int) {
      if vector.hasNulls {
        for row in ends.indices where !vector.nulls[row] {
          ends[row] = end(after: ends[row], data: data(row))
        }
      } else {
        for row in ends.indices { ends[row] = end(after: ends[row], data: data(row)) }
      }
    }
    switch vector.storage {
    case _ where form != .general:
      for row in ends.indices { advance(&ends[row], past: vector[row]) }
    case .texts(let arena) where isVariable:
      add { Int(arena.ends[$0] &- ($0 == 0 ? 0 : arena.ends[$0 &- 1])) }
    case .decimals(let values, let scale): add { Self.numericSizeBytes(values[$0], scale: scale) }
    case .values: for row in ends.indices { advance(&ends[row], past: vector[row]) }
    default: add { _ in isVariable ? 8 : fixedSizeBytes }
    }
  }

  private func advance(_ offset: inout Int, past value: SQLValue) {
    if !value.isNull { offset = end(after: offset, data: dataSizeBytes(of: value)) }
  }
}

extension SQLValue {
  /// Whether two values have the same representation, which HOT and TOAST require.
  func isIdentical(to other: SQLValue) -> Bool {
    switch (self, other) {
    case (.int(let a), .int(let b)): a == b
    case (.text(let a), .text(let b)): a == b
    case (.null, .null): true
    default: LogRecord.ComparableValue(self) == LogRecord.ComparableValue(other)
    }
  }
}

extension StorageContext {
  /// Gives a table's layout its shape if it has none, and assigns pages to its new row versions.
  func completeLayout(of relation: Relation) {
    guard let heap = database.heaps[relation.heap], heap.versionCount > 0 else { return }
    heap.layout.isUnlogged = relation.isUnlogged
    if heap.layout.shape == nil { heap.layout.adopt(HeapShape(relation, self)) }
    heap.layout.catchUp()
  }
}
