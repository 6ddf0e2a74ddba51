/// The size that a table's rows have as PostgreSQL heap tuples.
///
///     ┌ header: 23 bytes ┬ null bitmap ┬ padding ┬ value ┬ padding ┬ value ┬ TOAST pointer ┐
///     0                                          24 or more
///
/// TOAST shortens a tuple of more than about 2 kB. It compresses the largest values first, and
/// moves them to the TOAST table if that is not enough.
///
/// **Source:** PostgreSQL 15, manual, "TOAST"; `heap_toast_insert_or_update`.
struct TupleLayout: Equatable, Sendable {
  /// How TOAST stores one value.
  struct ToastedValue: Equatable, Sendable {
    var attribute: Int
    /// The size that `pg_column_size` reports: after compression, and without a TOAST pointer.
    var sizeBytes: Int
    var isCompressed: Bool
    /// Whether the value is in the TOAST table.
    var isExternal: Bool
  }

  /// A row's size, and the values that TOAST has compressed or moved.
  struct Tuple {
    var sizeBytes: Int
    var toasted: [ToastedValue] = []
    /// The bytes that do not fit in a page.
    var excessBytes = 0
  }

  static let toastThresholdBytes = 2032
  static let toastPointerSizeBytes = 18
  static let tupleSizeBytesMax = 8160

  /// Indexed by attribute. Dropped columns keep their slots.
  var columns: [ColumnLayout]
  /// The table's `toast_tuple_target`.
  var toastTargetBytes = toastThresholdBytes

  func headerSizeBytes(hasNulls: Bool) -> Int {
    (23 + (hasNulls ? (columns.count + 7) / 8 : 0)).aligned(to: 8)
  }

  /// The size of a row without TOAST.
  func plainSizeBytes(of row: [SQLValue]) -> Int {
    var (end, hasNulls) = (0, row.count < columns.count)
    for attribute in 0..<min(row.count, columns.count) {
      if row[attribute].isNull {
        hasNulls = true
      } else {
        let column = columns[attribute]
        end = column.end(after: end, data: column.dataSizeBytes(of: row[attribute]))
      }
    }
    return headerSizeBytes(hasNulls: hasNulls) + end
  }

  /// - Parameter kept: the toasted values that an UPDATE left unchanged, which stay as they are.
  func tuple(of row: [SQLValue], keeping kept: [ToastedValue] = []) -> Tuple {
    let plain = plainSizeBytes(of: row)
    guard plain > Self.toastThresholdBytes || !kept.isEmpty else { return Tuple(sizeBytes: plain) }
    var toaster = Toaster(self, row, kept)
    toaster.shorten()
    // PostgreSQL refuses a row that still does not fit in a page. Loupe gives it a page of its own.
    return Tuple(
      sizeBytes: min(toaster.sizeBytes, Self.tupleSizeBytesMax),
      toasted: toaster.toasted.compactMap { $0 },
      excessBytes: max(0, toaster.sizeBytes.aligned(to: 8) - Self.tupleSizeBytesMax))
  }
}

extension TupleLayout {
  init(_ relation: Relation, _ session: any StorageContext) {
    columns = relation.columns.map { ColumnLayout($0.type, storage: $0.storage, session) }
    if let target = StorageOptions.number("toast_tuple_target", in: relation.options) {
      toastTargetBytes = Int(target)
    }
  }
}

extension SQLValue {
  /// The size after compression, with its header; nil if compression does not pay.
  func compressedSizeBytes(of dataSizeBytes: Int) -> Int? {
    var bytes: [UInt8] = []
    if case .text(let text) = self { bytes = text } else { ValueCodec.append(self, to: &bytes) }
    guard let size = PGLZ.compressedSizeBytes(of: bytes, representing: dataSizeBytes),
      size + 8 < dataSizeBytes - 2
    else { return nil }
    return size + 8
  }
}

/// Applies TOAST's four passes to one row.
private struct Toaster {
  private let layout: TupleLayout
  private let row: [SQLValue]
  private let dataSizes: [Int]
  private(set) var toasted: [TupleLayout.ToastedValue?]
  private var isIncompressible: [Bool]

  init(_ layout: TupleLayout, _ row: [SQLValue], _ kept: [TupleLayout.ToastedValue]) {
    self.layout = layout
    self.row = layout.columns.indices.map { $0 < row.count ? row[$0] : .null }
    dataSizes = zip(layout.columns, self.row).map { $0.dataSizeBytes(of: $1) }
    toasted = layout.columns.map { _ in nil }
    isIncompressible = layout.columns.map { $0.storage == .external }
    for value in kept where value.attribute < toasted.count { toasted[value.attribute] = value }
  }

  var sizeBytes: Int {
    var end = 0
    for (attribute, column) in layout.columns.enumerated() where !row[attribute].isNull {
      guard let value = toasted[attribute] else {
        end = column.end(after: end, data: dataSizes[attribute])
        continue
      }
      end =
        value.isExternal
        ? end + TupleLayout.toastPointerSizeBytes
        : end.aligned(to: column.alignmentBytes) + value.sizeBytes
    }
    return layout.headerSizeBytes(hasNulls: row.contains(where: \.isNull)) + end
  }

  mutating func shorten() {
    let target = layout.toastTargetBytes
    while sizeBytes > target, let attribute = largest(isMain: false, toCompress: true) {
      compress(attribute)
      if inlineSizeBytes(attribute) > target - 24 { moveOut(attribute) }
    }
    while sizeBytes > target, let attribute = largest(isMain: false, toCompress: false) {
      moveOut(attribute)
    }
    while sizeBytes > target, let attribute = largest(isMain: true, toCompress: true) {
      compress(attribute)
    }
    while sizeBytes > TupleLayout.tupleSizeBytesMax,
      let attribute = largest(isMain: true, toCompress: false)
    { moveOut(attribute) }
  }

  private func inlineSizeBytes(_ attribute: Int) -> Int {
    toasted[attribute]?.sizeBytes ?? dataSizes[attribute] + 4
  }

  /// The largest value that is still in the tuple and longer than a TOAST pointer.
  private func largest(isMain: Bool, toCompress: Bool) -> Int? {
    var found: (attribute: Int?, sizeBytes: Int) = (nil, 24)
    for (attribute, column) in layout.columns.enumerated() {
      guard column.isVariable, column.storage != .plain, (column.storage == .main) == isMain,
        toasted[attribute]?.isExternal != true, inlineSizeBytes(attribute) > found.sizeBytes,
        !toCompress || toasted[attribute] == nil && !isIncompressible[attribute]
      else { continue }
      found = (attribute, inlineSizeBytes(attribute))
    }
    return found.attribute
  }

  private mutating func compress(_ attribute: Int) {
    guard let size = row[attribute].compressedSizeBytes(of: dataSizes[attribute]) else {
      isIncompressible[attribute] = true
      return
    }
    toasted[attribute] = .init(
      attribute: attribute, sizeBytes: size, isCompressed: true, isExternal: false)
  }

  private mutating func moveOut(_ attribute: Int) {
    toasted[attribute] = .init(
      attribute: attribute, sizeBytes: inlineSizeBytes(attribute) - 4,
      isCompressed: toasted[attribute] != nil, isExternal: true)
  }
}
