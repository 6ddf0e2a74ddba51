import EngineAPI

/// A property in unmanaged memory: its key, and a value that is stored inline or boxed.
///
/// | bytes | contents |
/// | --- | --- |
/// | 0–3 | key |
/// | 4 | kind |
/// | 5 | length of a short string |
/// | 8–23 | a number, a string of up to 16 bytes, or the box's address |
///
/// Numbers, Booleans and most names thus need no allocation, and are compared as machine words. The
/// owner of a value must free its box with ``release()``.
struct StoredValue: BitwiseCopyable {
  /// Null, nodes and relationships are never stored as properties. They occur in grouping keys.
  enum Kind: UInt8 { case null, boolean, integer, float, shortText, node, relationship, boxed }

  static let shortTextLengthMax = 16

  var key: UInt32
  private(set) var kind = Kind.null
  private(set) var length: UInt8 = 0
  private(set) var first: UInt64 = 0
  private(set) var second: UInt64 = 0

  /// Heap storage for a value that does not fit inline.
  private final class Box {
    let value: GraphValue

    init(_ value: GraphValue) { self.value = value }
  }

  static let null = StoredValue(kind: .null, number: 0)

  private init(kind: Kind, number: UInt32) {
    key = 0
    self.kind = kind
    first = UInt64(number)
  }

  static func node(_ number: UInt32) -> StoredValue { StoredValue(kind: .node, number: number) }

  static func relationship(_ number: UInt32) -> StoredValue {
    StoredValue(kind: .relationship, number: number)
  }

  /// - Returns: nil for a value that needs a box.
  init?(plain value: GraphValue, key: UInt32 = 0) {
    self.key = key
    switch value {
    case .null: break
    case .node(let id): (kind, first) = (.node, UInt64(id.number))
    case .relationship(let id): (kind, first) = (.relationship, UInt64(id.number))
    case .boolean(let value): (kind, first) = (.boolean, value ? 1 : 0)
    case .integer(let value): (kind, first) = (.integer, UInt64(bitPattern: value))
    case .float(let value): (kind, first) = (.float, value.bitPattern)
    case .text(let text) where text.count <= Self.shortTextLengthMax:
      (kind, length) = (.shortText, UInt8(text.count))
      var words: (UInt64, UInt64) = (0, 0)
      withUnsafeMutableBytes(of: &words) { $0.copyBytes(from: text) }
      (first, second) = words
    default: return nil
    }
  }

  init(_ value: GraphValue, key: UInt32 = 0) {
    if let plain = StoredValue(plain: value, key: key) {
      self = plain
    } else {
      self.key = key
      kind = .boxed
      first = UInt64(UInt(bitPattern: Unmanaged.passRetained(Box(value)).toOpaque()))
    }
  }

  private var box: Unmanaged<Box>? {
    guard kind == .boxed, let address = UnsafeRawPointer(bitPattern: UInt(first)) else {
      return nil
    }
    return Unmanaged.fromOpaque(address)
  }

  func release() { box?.release() }

  func retain() { _ = box?.retain() }

  var integer: Int64 { Int64(bitPattern: first) }
  var float: Double { Double(bitPattern: first) }

  /// Calls `body` with the bytes of an inline string.
  func withShortText<Result>(_ body: (UnsafeRawBufferPointer) -> Result) -> Result {
    withUnsafeBytes(of: (first, second)) {
      body(UnsafeRawBufferPointer(rebasing: $0[..<Int(length)]))
    }
  }

  var value: GraphValue {
    switch kind {
    case .null: .null
    case .node: .node(NodeID(number: UInt32(truncatingIfNeeded: first)))
    case .relationship: .relationship(RelationshipID(number: UInt32(truncatingIfNeeded: first)))
    case .boolean: .boolean(first == 1)
    case .integer: .integer(integer)
    case .float: .float(float)
    case .shortText: .text(withShortText { Array($0) })
    case .boxed: box?.takeUnretainedValue().value ?? .null
    }
  }

  // Hashing and grouping.

  /// A hash that is equal for values that DISTINCT treats as the same, such as `1` and `1.0`.
  var hash: UInt64 {
    switch kind {
    case .null, .boolean, .node, .relationship:
      return StableHash.hash(first, seed: UInt64(kind.rawValue))
    case .integer: return Self.hash(ofInteger: first)
    case .float:
      if let whole = Int64(exactly: float) {
        return Self.hash(ofInteger: UInt64(bitPattern: whole))
      }
      return StableHash.hash(float.isNaN ? Double.nan.bitPattern : first, seed: 2)
    case .shortText: return StableHash.hash(first ^ UInt64(length), seed: second)
    case .boxed: return StableHash.hash(value.key)
    }
  }

  /// A bijective hash (SplitMix64), so distinct integers never collide.
  ///
  /// **Source:** Steele, Lea, Flood, "Fast splittable pseudorandom number generators", 2014.
  private static func hash(ofInteger value: UInt64) -> UInt64 {
    var hash = value &+ 0x9E37_79B9_7F4A_7C15
    hash = (hash ^ (hash >> 30)) &* 0xBF58_476D_1CE4_E5B9
    hash = (hash ^ (hash >> 27)) &* 0x94D0_49BB_1331_11EB
    return hash ^ (hash >> 31)
  }

  static func hash(of value: GraphValue) -> UInt64 {
    StoredValue(plain: value)?.hash ?? StableHash.hash(value.key)
  }

  /// Whether DISTINCT treats two values as the same.
  @inline(__always)
  func isSame(as other: StoredValue) -> Bool {
    if kind == other.kind, kind != .float, kind != .boxed {
      return first == other.first && second == other.second && length == other.length
    }
    return isSameSlowPath(as: other)
  }

  @inline(never)
  private func isSameSlowPath(as other: StoredValue) -> Bool {
    value.key == other.value.key
  }

  // Comparison.

  /// Evaluates a comparison as WHERE does: a null result counts as false.
  @inline(__always)
  func satisfies(_ operation: Comparison.Operator, _ right: StoredValue) -> Bool {
    if kind == .integer, right.kind == .integer {
      let (a, b) = (integer, right.integer)
      return switch operation {
      case .equal: a == b
      case .unequal: a != b
      case .less: a < b
      case .lessOrEqual: a <= b
      case .greater: a > b
      case .greaterOrEqual: a >= b
      }
    }
    if operation == .equal, kind == .shortText, right.kind == .shortText {
      return first == right.first && second == right.second && length == right.length
    }
    return satisfiesSlowPath(operation, right)
  }

  @inline(never)
  private func satisfiesSlowPath(_ operation: Comparison.Operator, _ right: StoredValue) -> Bool {
    QueryCompiler.compare(operation, value, right.value) == true
  }
}

/// The properties of a node or a relationship, in insertion order.
///
///     ─► [ 2 │ name 'Ann' │ born 1984 ]
struct PropertyList: BitwiseCopyable {
  private static let headSizeBytes = 8

  private var base: UnsafeMutableRawPointer?

  init() {}

  init(_ properties: [Property]) {
    guard !properties.isEmpty else { return }
    let sizeBytes = Self.headSizeBytes + properties.count * MemoryLayout<StoredValue>.stride
    let base = UnsafeMutableRawPointer.allocate(byteCount: sizeBytes, alignment: 8)
    base.storeBytes(of: properties.count, as: Int.self)
    self.base = base
    let items = UnsafeMutablePointer(mutating: items.baseAddress)
    for (index, property) in properties.enumerated() {
      items?[index] = StoredValue(property.value, key: property.key)
    }
  }

  var items: UnsafeBufferPointer<StoredValue> {
    guard let base else { return UnsafeBufferPointer(start: nil, count: 0) }
    let first = (base + Self.headSizeBytes).assumingMemoryBound(to: StoredValue.self)
    return UnsafeBufferPointer(start: first, count: base.load(as: Int.self))
  }

  /// A pointer to the property with this key; nil if there is none.
  @inline(__always)
  func find(_ key: UInt32) -> UnsafePointer<StoredValue>? {
    guard let base else { return nil }
    var item = UnsafeRawPointer(base + Self.headSizeBytes)
      .assumingMemoryBound(to: StoredValue.self)
    var count = base.load(as: Int.self)
    while count > 0 {
      if item.pointee.key == key { return item }
      item += 1
      count -= 1
    }
    return nil
  }

  var properties: [Property] { items.map { Property(key: $0.key, value: $0.value) } }

  mutating func free() {
    guard let base else { return }
    for item in items where item.kind == .boxed { item.release() }
    base.deallocate()
    self.base = nil
  }
}
