import EngineAPI
import Storage

/// A value and its write timestamp: the smallest unit that can be written, deleted or expired.
struct Cell: Equatable, Sendable {
  /// The write timestamp: microseconds since 1970, unless the client supplied its own.
  var timestamp: Int64
  /// Nil if the cell never expires.
  var expiry: Expiry?
  var value: [UInt8]
  /// The row's clustering values as they were written, followed by the element of a set or the key
  /// of a map. Empty unless the cell's key cannot reproduce them: it stores 1.50 as 1.5.
  var exactKey: [[UInt8]] = []

  /// The flags in the header of a stored cell.
  enum Flag {
    /// The value is prefixed with ``Cell/exactKey``, serialized as a list with a 4-byte length.
    static let hasExactKey: UInt8 = 1
    /// In a materialized view: the value is the whole stored cell of the base table.
    static let wrapsBaseCell: UInt8 = 2
    /// A ``ViewCell``. Only such cells have the next two flags.
    static let isReplicated: UInt8 = 4
    static let isViewMarker: UInt8 = 8
    /// A tombstone for a range tombstone of the base table. It deletes its column's elements too.
    static let coversColumn: UInt8 = 16
    /// In a materialized view: a tombstone for a cell whose row or column is deleted.
    static let isCleared: UInt8 = 32
  }

  /// A cell's expiration time and its original TTL.
  struct Expiry: Equatable, Sendable {
    var atMilliseconds: Int64
    var timeToLiveSeconds: Int32

    /// The result of `TTL(c)`: the remaining seconds, rounded up.
    func remainingSeconds(at now: Int64) -> Int32 {
      Int32(clamping: max(0, (atMilliseconds - now + 999) / 1000))
    }
  }

  init(timestamp: Int64, expiry: Expiry? = nil, value: [UInt8], exactKey: [[UInt8]] = []) {
    self.timestamp = timestamp
    self.expiry = expiry
    self.value = value
    self.exactKey = exactKey
  }

  /// Decodes a stored cell; nil for a tombstone, an expired cell or malformed bytes.
  init?(stored bytes: [UInt8], at now: Int64) {
    guard let header = StoredCell.Header(bytes), !header.isDead(atMilliseconds: now) else {
      return nil
    }
    timestamp = header.timestamp
    if case .expiring(let end, let seconds) = header.kind {
      expiry = Expiry(atMilliseconds: end, timeToLiveSeconds: Int32(clamping: seconds))
    }
    var start = header.valueOffset
    if header.flags & Flag.hasExactKey != 0 {
      guard case let list?? = Composite.part(of: bytes, at: &start) else { return nil }
      exactKey = Composite.elements(of: list) ?? []
    }
    value = Array(bytes[start...])
  }

  /// Reads a stored cell as statements see it.
  init?(stored bytes: [UInt8], at now: Int64, in table: TableSchema) {
    if table.isView {
      self.init(storedInView: bytes, at: now)
    } else {
      self.init(stored: bytes, at: now)
    }
  }

  /// Reads the base cell in a cell of a view. See ``ViewMaintenance`` and ``ViewCell``.
  init?(storedInView bytes: [UInt8], at now: Int64) {
    guard var cell = Cell(stored: bytes, at: now) else { return nil }
    let flags = StoredCell.Header(bytes)?.flags ?? 0
    if flags & Flag.wrapsBaseCell != 0 {
      guard let base = Cell(stored: cell.value, at: now) else { return nil }
      cell = base
    } else if flags & Flag.isReplicated == 0, cell.value.count >= 8 {
      var offset = 0
      cell.timestamp = OrderedEncoding.readSigned(cell.value[...], at: &offset) ?? cell.timestamp
      cell.value.removeFirst(8)
    }
    self = cell
  }

  /// The expiration time in milliseconds; `Int64.max` if the cell never expires.
  var endMilliseconds: Int64 { expiry?.atMilliseconds ?? .max }

  /// The cell in its storage encoding.
  var stored: [UInt8] {
    guard !exactKey.isEmpty else { return stored(value, flags: 0) }
    let prefix = Composite.value(ofFields: [Composite.value(ofElements: exactKey)])
    return stored(prefix + value, flags: Flag.hasExactKey)
  }

  /// A stored cell with this timestamp and expiry.
  func stored(_ value: [UInt8], flags: UInt8) -> [UInt8] {
    let kind = expiry.map {
      StoredCell.Kind.expiring(
        atMilliseconds: $0.atMilliseconds, timeToLiveSeconds: UInt32(clamping: $0.timeToLiveSeconds)
      )
    }
    return StoredCell.bytes(kind ?? .live, timestamp: timestamp, flags: flags, value: value)
  }

  /// Encodes a cell tombstone.
  static func tombstone(timestamp: Int64, at now: Int64) -> [UInt8] {
    StoredCell.bytes(.tombstone(deletedAtMilliseconds: now), timestamp: timestamp)
  }
}

/// The cells of one column in a row.
enum ColumnContents: Equatable, Sendable {
  case absent
  case simple(Cell)
  /// A multi-cell collection or user type, with its cells in path order.
  case elements([Element])

  /// One cell of a multi-cell column: a list or set element, a map entry or a field.
  struct Element: Equatable, Sendable {
    /// The encoded ``CellPath`` that identifies the cell within its column.
    var path: [UInt8]
    var cell: Cell

    /// The element of a set or the key of a map, as it was written.
    func key(of type: CQLType) -> [UInt8] { cell.exactKey.last ?? CellPath.value(of: path, type) }
  }

  /// The column's cells. A simple cell has an empty path.
  var parts: [Element] {
    switch self {
    case .absent: []
    case .simple(let cell): [Element(path: [], cell: cell)]
    case .elements(let elements): elements
    }
  }

  /// The column's whole serialized value; nil if the column is null.
  func value(of type: CQLType) -> [UInt8]? {
    switch self {
    case .absent: nil
    case .simple(let cell): cell.value
    case .elements(let elements): elements.isEmpty ? nil : CellPath.value(of: elements, type)
    }
  }

  /// The timestamp of the newest cell.
  var timestamp: Int64? {
    switch self {
    case .absent: nil
    case .simple(let cell): cell.timestamp
    case .elements(let elements): elements.map(\.cell.timestamp).max()
    }
  }

  var expiry: Cell.Expiry? {
    if case .simple(let cell) = self { cell.expiry } else { nil }
  }
}
