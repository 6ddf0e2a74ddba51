import DateTime
import EngineAPI

/// Decodes PackStream, the value encoding of the Bolt protocol. The input is untrusted.
///
/// **Source:** Neo4j documentation, "Bolt protocol": PackStream, Structure semantics.
package struct PackStreamReader {
  private let bytes: [UInt8]
  private var offset = 0
  /// Receives the nodes, relationships and paths of a server's result; nil if none are allowed.
  private let entities: RelayedEntities?
  /// True while protocol metadata is read, in which structures have no meaning.
  private var isReadingMetadata = false

  private static let valueDepthMax = 1000
  private static let metadataDepthMax = 64

  package init(_ bytes: [UInt8]) { self.init(bytes, entities: nil) }

  init(_ bytes: [UInt8], entities: RelayedEntities?) {
    (self.bytes, self.entities) = (bytes, entities)
  }

  package var isAtEnd: Bool { offset == bytes.count }

  mutating func value() throws(EngineError) -> GraphValue { try value(depth: 0) }

  /// Reads the header of a Bolt message and returns its tag.
  package mutating func messageTag() throws(EngineError) -> UInt8 {
    guard try number(UInt8.self) >> 4 == 0xB else {
      throw Self.protocolError("expected a structure")
    }
    return try number(UInt8.self)
  }

  /// Reads a message field that belongs to the protocol, such as the options of RUN.
  /// - Returns: null for an omitted field. Structures are replaced by null, too.
  package mutating func metadata() throws(EngineError) -> Value {
    func converted(_ value: GraphValue) -> Value {
      switch value {
      case .boolean(let isTrue): .boolean(isTrue)
      case .integer(let number): .int64(number)
      case .float(let number): .double(number)
      case .text(let text): .text(String(decoding: text, as: UTF8.self))
      case .list(let values): .array(values.map(converted))
      case .map(let map): .document(map.entries.map { .init($0.name, converted($0.value)) })
      default: .null
      }
    }
    isReadingMetadata = true
    defer { isReadingMetadata = false }
    return isAtEnd ? .null : converted(try value())
  }

  mutating func text() throws(EngineError) -> [UInt8] {
    guard case .text(let text) = try value() else { throw Self.protocolError("expected a string") }
    return text
  }

  /// Reads a map and returns it with its encoding. An omitted map is empty.
  mutating func map() throws(EngineError) -> (map: GraphMap, bytes: [UInt8]) {
    if isAtEnd { return (GraphMap(), []) }
    let start = offset
    guard case .map(let map) = try value() else { throw Self.protocolError("expected a map") }
    return (map, Array(bytes[start..<offset]))
  }

  private static func protocolError(_ reason: String) -> EngineError {
    EngineError("InvalidRequest", .usage, "invalid PackStream value: \(reason)")
  }

  private mutating func take(_ count: Int) throws(EngineError) -> ArraySlice<UInt8> {
    guard count <= bytes.count - offset else { throw Self.protocolError("the data is truncated") }
    defer { offset += count }
    return bytes[offset..<offset + count]
  }

  private mutating func number<Number: FixedWidthInteger>(_: Number.Type) throws(EngineError)
    -> Number
  {
    try take(MemoryLayout<Number>.size).reduce(0) { ($0 << 8) | Number(truncatingIfNeeded: $1) }
  }

  /// Reads the 8-, 16- or 32-bit size that follows a marker.
  private mutating func size(_ marker: UInt8, from first: UInt8) throws(EngineError) -> Int {
    switch marker - first {
    case 0: Int(try number(UInt8.self))
    case 1: Int(try number(UInt16.self))
    default: Int(try number(UInt32.self))
    }
  }

  private mutating func value(depth: Int) throws(EngineError) -> GraphValue {
    let depthMax = isReadingMetadata ? Self.metadataDepthMax : Self.valueDepthMax
    guard depth < depthMax else { throw .tooDeep() }
    let marker = try number(UInt8.self)
    switch marker {
    case 0x00...0x7F, 0xF0...0xFF: return .integer(Int64(Int8(bitPattern: marker)))
    case 0x80...0x8F: return .text(Array(try take(Int(marker & 15))))
    case 0x90...0x9F: return try list(Int(marker & 15), depth)
    case 0xA0...0xAF: return try map(Int(marker & 15), depth)
    case 0xB0...0xBF: return try structure(Int(marker & 15), depth)
    case 0xC0: return .null
    case 0xC1: return .float(Double(bitPattern: try number(UInt64.self)))
    case 0xC2, 0xC3: return .boolean(marker == 0xC3)
    case 0xC8: return .integer(Int64(try number(Int8.self)))
    case 0xC9: return .integer(Int64(try number(Int16.self)))
    case 0xCA: return .integer(Int64(try number(Int32.self)))
    case 0xCB: return .integer(try number(Int64.self))
    case 0xCC...0xCE: return .bytes(Array(try take(try size(marker, from: 0xCC))))
    case 0xD0...0xD2: return .text(Array(try take(try size(marker, from: 0xD0))))
    case 0xD4...0xD6: return try list(try size(marker, from: 0xD4), depth)
    case 0xD8...0xDA: return try map(try size(marker, from: 0xD8), depth)
    default: throw Self.protocolError("unknown marker \(marker)")
    }
  }

  private mutating func list(_ count: Int, _ depth: Int) throws(EngineError) -> GraphValue {
    var values: [GraphValue] = []
    // Each element takes at least one byte, so a forged count cannot cause a huge allocation.
    values.reserveCapacity(min(count, bytes.count - offset))
    for _ in 0..<count { values.append(try value(depth: depth + 1)) }
    return .list(values)
  }

  private mutating func map(_ count: Int, _ depth: Int) throws(EngineError) -> GraphValue {
    var pairs: [(String, GraphValue)] = []
    pairs.reserveCapacity(min(count, bytes.count - offset))
    for _ in 0..<count {
      guard case .text(let name) = try value(depth: depth + 1) else {
        throw Self.protocolError("a map key is not a string")
      }
      pairs.append((String(decoding: name, as: UTF8.self), try value(depth: depth + 1)))
    }
    return .map(GraphMap(merging: pairs))
  }

  // Spatial and temporal structures.

  private mutating func structure(_ count: Int, _ depth: Int) throws(EngineError) -> GraphValue {
    let tag = Unicode.Scalar(try number(UInt8.self))
    if isReadingMetadata || entities != nil && RelayedEntities.tags.contains(tag) {
      var fields: [GraphValue] = []
      for _ in 0..<count { fields.append(try value(depth: depth + 1)) }
      return try entities?.value(tag, fields) ?? .null
    }
    var (numbers, coordinates): ([Int], [Double]) = ([], [])
    var name: [UInt8] = []
    for _ in 0..<count {
      switch try value(depth: depth + 1) {
      case .integer(let number): numbers.append(Int(number))
      case .float(let number): coordinates.append(number)
      case .text(let text): name = text
      default: throw Self.protocolError("nodes and relationships can't be parameters")
      }
    }
    if let value = Self.value(tag, numbers, coordinates, name) { return value }
    throw Self.protocolError("unknown structure tag \(tag)")
  }

  /// Whether a Unix time is roughly within Neo4j's range of nine-digit years.
  private static func isValidUnixTime(_ number: Int) -> Bool { number.magnitude < 1 << 55 }

  private static func isTime(_ nanoseconds: Int) -> Bool {
    (0..<Int(Temporal.nanosecondsPerDay)).contains(nanoseconds)
  }

  private static func zone(_ offsetSeconds: Int) -> Temporal.Zone? {
    abs(offsetSeconds) > 18 * 3600 ? nil : .init(name: nil, offsetSeconds: offsetSeconds)
  }

  /// - Returns: nil unless the tag and fields match a known structure.
  private static func value(
    _ tag: Unicode.Scalar, _ numbers: [Int], _ coordinates: [Double], _ name: [UInt8]
  ) -> GraphValue? {
    switch (tag, numbers.count, coordinates.count) {
    case ("X", 1, 2), ("Y", 1, 3):
      guard let system = Point.System(rawValue: numbers[0]),
        system.dimensionCount == coordinates.count
      else { return nil }
      return .point(Point(system: system, coordinates: coordinates))
    case ("E", 4, 0):
      return .temporal(
        .duration(
          Duration(
            months: numbers[0], days: numbers[1], seconds: numbers[2], nanoseconds: numbers[3])))
    case ("D", 1, 0) where numbers[0].magnitude < 1 << 39: return .temporal(.date(numbers[0]))
    case ("t", 1, 0) where isTime(numbers[0]): return .temporal(.localTime(Int64(numbers[0])))
    case ("T", 2, 0) where isTime(numbers[0]):
      return zone(numbers[1]).map { .temporal(.time(Int64(numbers[0]), $0)) }
    case ("d", 2, 0), ("F", 3, 0), ("I", 3, 0), ("f", 2, 0), ("i", 2, 0):
      return dateTime(tag, numbers, String(decoding: name, as: UTF8.self))
    default: return nil
    }
  }

  /// - Parameter numbers: seconds since 1970 in local time or UTC, nanoseconds, and the UTC offset
  ///   if the zone has no name.
  private static func dateTime(_ tag: Unicode.Scalar, _ numbers: [Int], _ name: String)
    -> GraphValue?
  {
    guard isValidUnixTime(numbers[0]), (0..<Int(Temporal.nanosecondsPerSecond)).contains(numbers[1])
    else {
      return nil
    }
    var seconds = numbers[0]
    var zone = numbers.count == 3 ? self.zone(numbers[2]) : nil
    if tag == "f" || tag == "i" {
      let (day, second) = Calendar.floorDivide(Int64(seconds), Int64(Temporal.secondsPerDay))
      zone = .named(
        name, day: Int(day), nanoseconds: second * Temporal.nanosecondsPerSecond)
      if tag == "i" { zone = zone?.at(unixSeconds: seconds) }
    }
    if tag != "d", zone == nil { return nil }
    if tag == "I" || tag == "i" { seconds += zone?.offsetSeconds ?? 0 }
    let (day, second) = Calendar.floorDivide(Int64(seconds), Int64(Temporal.secondsPerDay))
    return .temporal(
      Temporal(
        tag == "d" ? .localDateTime : .dateTime, day: Int(day),
        nanoseconds: second * Temporal.nanosecondsPerSecond + Int64(numbers[1]),
        zone: zone ?? .utc))
  }
}
