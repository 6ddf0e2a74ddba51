import Core

/// Reads PackStream, which Neo4j's drivers speak; the bytes may be anything.
///
/// What the engine is to have is handed on as it lies (``skip()``); the rest becomes values.
struct BoltReader {
  struct Fault: Error {
    var reason: String
  }

  /// Nothing that the dialogue itself looks into is nested deeper.
  private static let depthMax = 64

  private let bytes: ArraySlice<UInt8>
  private var place: Int

  init(_ bytes: ArraySlice<UInt8>) { (self.bytes, place) = (bytes, bytes.startIndex) }

  var isAtEnd: Bool { place == bytes.endIndex }

  private mutating func take(_ count: Int) throws(Fault) -> ArraySlice<UInt8> {
    guard count <= bytes.endIndex - place else { throw Fault(reason: "a message is cut off") }
    defer { place += count }
    return bytes[place..<place + count]
  }

  private mutating func number(_ sizeBytes: Int) throws(Fault) -> Int64 {
    let taken = try take(sizeBytes)
    let word = taken.reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
    return Int64(bitPattern: word << UInt64(64 - 8 * sizeBytes)) >> Int64(64 - 8 * sizeBytes)
  }

  private mutating func count(_ sizeBytes: Int) throws(Fault) -> Int {
    try take(sizeBytes).reduce(0) { $0 << 8 | Int($1) }
  }

  /// What a marker announces.
  private enum Item {
    case value(Value)
    case text(Int), bytes(Int), list(Int), map(Int), structure(Int)
  }

  private mutating func item() throws(Fault) -> Item {
    let marker = try take(1).first ?? 0
    let size = Int(marker & 15)
    switch marker {
    case 0x00...0x7F, 0xF0...0xFF: return .value(.int64(Int64(Int8(bitPattern: marker))))
    case 0x80...0x8F: return .text(size)
    case 0x90...0x9F: return .list(size)
    case 0xA0...0xAF: return .map(size)
    case 0xB0...0xBF: return .structure(size)
    case 0xC0: return .value(.null)
    case 0xC1: return .value(.double(Double(bitPattern: UInt64(bitPattern: try number(8)))))
    case 0xC2, 0xC3: return .value(.boolean(marker == 0xC3))
    case 0xC8...0xCB: return .value(.int64(try number(1 << (size - 8))))
    case 0xCC...0xCE: return .bytes(try count(1 << (size - 12)))
    case 0xD0...0xD2: return .text(try count(1 << size))
    case 0xD4...0xD6: return .list(try count(1 << (size - 4)))
    case 0xD8...0xDA: return .map(try count(1 << (size - 8)))
    default: throw Fault(reason: "there is no marker \(marker)")
    }
  }

  /// The head of a message: its tag, and how many fields it has.
  mutating func message() throws(Fault) -> (tag: UInt8, fieldCount: Int) {
    guard case .structure(let count) = try item() else {
      throw Fault(reason: "a message is a structure")
    }
    return (try take(1).first ?? 0, count)
  }

  /// The bytes of the next value, whatever it is.
  mutating func skip() throws(Fault) -> [UInt8] {
    let start = place
    var pending = 1
    while pending > 0 {
      pending -= 1
      switch try item() {
      case .value: break
      case .text(let size), .bytes(let size): _ = try take(size)
      case .list(let count): pending += count
      case .map(let count): pending += 2 * count
      case .structure(let count):
        _ = try take(1)
        pending += count
      }
      // Each takes a byte or more.
      guard pending <= bytes.endIndex - place else { throw Fault(reason: "a message is cut off") }
    }
    return Array(bytes[start..<place])
  }

  mutating func text() throws(Fault) -> [UInt8] {
    guard case .text(let size) = try item() else { throw Fault(reason: "a text was expected") }
    return Array(try take(size))
  }

  /// The next value; structures are null.
  mutating func value(depth: Int = 0) throws(Fault) -> Value {
    guard depth < Self.depthMax else { throw Fault(reason: "a message is nested too deeply") }
    switch try item() {
    case .value(let value): return value
    case .text(let size): return .text(String(decoding: try take(size), as: UTF8.self))
    case .bytes(let size): return .bytes(Array(try take(size)))
    case .list(let count):
      var values: [Value] = []
      for _ in 0..<count { values.append(try value(depth: depth + 1)) }
      return .array(values)
    case .map(let count):
      var fields: [Value.Field] = []
      for _ in 0..<count {
        let name = String(decoding: try text(), as: UTF8.self)
        fields.append(.init(name, try value(depth: depth + 1)))
      }
      return .document(fields)
    case .structure(let count):
      _ = try take(1)
      for _ in 0..<count { _ = try value(depth: depth + 1) }
      return .null
    }
  }
}
