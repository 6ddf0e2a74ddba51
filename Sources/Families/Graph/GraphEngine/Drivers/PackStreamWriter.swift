import EngineAPI

/// Encodes values as PackStream, the value encoding of the Bolt protocol. Each value gets its
/// shortest encoding. Graph entities, points and temporal values become structures.
///
///     1            01
///     "Ann"        83 41 6E 6E
///     (:Person)    B4 4E  id  labels  properties  "4:loupe:0"
///
/// **Source:** Neo4j documentation, "Bolt protocol": PackStream, Structure semantics.
package struct PackStreamWriter {
  /// The encoding features that differ between Bolt versions.
  struct Form: Equatable, Sendable {
    /// From Bolt 5.0 on, nodes and relationships also have a string element ID.
    var hasElementIDs = true
    /// Whether date-times are encoded as UTC seconds since 1970. Before Bolt 5.0 they use local
    /// time.
    var usesUTC = true
  }

  let store: GraphStore?
  let form: Form
  private(set) var bytes: [UInt8] = []

  init(_ store: GraphStore?, _ form: Form) { (self.store, self.form) = (store, form) }

  /// Reserves a 4-byte size prefix, which ``end(_:)`` fills in.
  mutating func begin() -> Int {
    bytes.append(bigEndian: UInt32(0))
    return bytes.count
  }

  /// - Parameter start: the offset returned by ``begin()``.
  mutating func end(_ start: Int) {
    let size = UInt32(truncatingIfNeeded: bytes.count - start)
    for index in 0..<4 {
      bytes[start - 4 + index] = UInt8(truncatingIfNeeded: size >> (24 - 8 * index))
    }
  }

  // Markers and size headers.

  private mutating func writeHeader(_ count: Int, tiny: UInt8?, first: UInt8) {
    if let tiny, count < 16 {
      bytes.append(tiny | UInt8(count))
    } else if count < 1 << 8 {
      bytes.append(first)
      bytes.append(UInt8(count))
    } else if count < 1 << 16 {
      bytes.append(first + 1)
      bytes.append(bigEndian: UInt16(count))
    } else {
      bytes.append(first + 2)
      bytes.append(bigEndian: UInt32(truncatingIfNeeded: count))
    }
  }

  mutating func beginList(_ count: Int) { writeHeader(count, tiny: 0x90, first: 0xD4) }

  mutating func beginMap(_ count: Int) { writeHeader(count, tiny: 0xA0, first: 0xD8) }

  private mutating func begin(_ tag: Unicode.Scalar, _ fieldCount: Int) {
    bytes.append(0xB0 | UInt8(fieldCount))
    bytes.append(UInt8(ascii: tag))
  }

  // Values.

  mutating func write(_ value: GraphValue) {
    switch value {
    case .null: bytes.append(0xC0)
    case .boolean(let isTrue): bytes.append(isTrue ? 0xC3 : 0xC2)
    case .integer(let number): write(number)
    case .float(let number):
      bytes.append(0xC1)
      bytes.append(bigEndian: number.bitPattern)
    case .text(let text):
      writeHeader(text.count, tiny: 0x80, first: 0xD0)
      bytes.append(contentsOf: text)
    case .bytes(let content):
      writeHeader(content.count, tiny: nil, first: 0xCC)
      bytes.append(contentsOf: content)
    case .list(let values):
      beginList(values.count)
      for value in values { write(value) }
    case .map(let map):
      beginMap(map.entries.count)
      for entry in map.entries {
        write(entry.name)
        write(entry.value)
      }
    case .node(let id): write(id)
    case .relationship(let id): write(id, isInPath: false)
    case .path(let path): write(path)
    case .temporal(let value): write(value)
    case .point(let point):
      begin(point.coordinates.count == 2 ? "X" : "Y", 1 + point.coordinates.count)
      write(Int64(point.system.rawValue))
      for coordinate in point.coordinates { write(.float(coordinate)) }
    }
  }

  mutating func write(_ text: String) {
    writeHeader(text.utf8.count, tiny: 0x80, first: 0xD0)
    bytes.append(contentsOf: text.utf8)
  }

  mutating func write(_ number: Int64) {
    if let small = Int8(exactly: number) {
      if small < -16 { bytes.append(0xC8) }
      bytes.append(UInt8(bitPattern: small))
    } else if let medium = Int16(exactly: number) {
      bytes.append(0xC9)
      bytes.append(bigEndian: medium)
    } else if let large = Int32(exactly: number) {
      bytes.append(0xCA)
      bytes.append(bigEndian: large)
    } else {
      bytes.append(0xCB)
      bytes.append(bigEndian: number)
    }
  }

  // Nodes, relationships and paths.

  private mutating func write(properties: [Property]) {
    beginMap(properties.count)
    for property in properties {
      write(store?.keys[property.key] ?? "")
      write(property.value)
    }
  }

  private mutating func write(_ id: NodeID) {
    begin("N", form.hasElementIDs ? 4 : 3)
    write(id.externalID)
    // A node that the statement has deleted is sent with only its ID.
    let store = store.flatMap { $0.isKnown(id) ? $0 : nil }
    let labels = store?.labelNames(of: id) ?? []
    beginList(labels.count)
    for label in labels { write(label) }
    write(properties: store?.properties(of: id) ?? [])
    if form.hasElementIDs { write(id.elementID) }
  }

  /// - Parameter isInPath: omits the endpoints, which the path's structure supplies.
  private mutating func write(_ id: RelationshipID, isInPath: Bool) {
    let ends = store?.ends(of: id)
    begin(isInPath ? "r" : "R", (isInPath ? 3 : 5) + (form.hasElementIDs ? isInPath ? 1 : 3 : 0))
    write(id.externalID)
    if !isInPath {
      write(ends?.start.externalID ?? -1)
      write(ends?.end.externalID ?? -1)
    }
    write(store?.type(of: id) ?? "")
    write(properties: store?.isKnown(id) == true ? store?.properties(of: id) ?? [] : [])
    guard form.hasElementIDs else { return }
    write(id.elementID)
    if !isInPath {
      write(ends?.start.elementID ?? "")
      write(ends?.end.elementID ?? "")
    }
  }

  /// Writes the distinct nodes and relationships, then the path as indexes into them. A
  /// relationship traversed backward has a negative index.
  private mutating func write(_ path: GraphPath) {
    var (nodes, links): ([NodeID], [RelationshipID]) = ([path.nodes[0]], [])
    var steps: [Int64] = []
    for (index, link) in path.relationships.enumerated() {
      let (from, to) = (path.nodes[index], path.nodes[index + 1])
      if !links.contains(link) { links.append(link) }
      if !nodes.contains(to) { nodes.append(to) }
      let isForward = store.map { $0.ends(of: link).start == from } ?? true
      let position = Int64(links.firstIndex(of: link) ?? 0) + 1
      steps += [isForward ? position : -position, Int64(nodes.firstIndex(of: to) ?? 0)]
    }
    begin("P", 3)
    beginList(nodes.count)
    for node in nodes { write(node) }
    beginList(links.count)
    for link in links { write(link, isInPath: true) }
    beginList(steps.count)
    for step in steps { write(step) }
  }

  // Temporal values.

  private mutating func write(_ value: Temporal) {
    func seconds(_ day: Int, _ time: Int64) -> Int64 {
      Int64(day * Temporal.secondsPerDay) + time / Temporal.nanosecondsPerSecond
    }
    switch value {
    case .date(let day): write("D", [Int64(day)])
    case .localTime(let time): write("t", [time])
    case .time(let time, let zone): write("T", [time, Int64(zone.offsetSeconds)])
    case .localDateTime(let day, let time):
      write("d", [seconds(day, time), time % Temporal.nanosecondsPerSecond])
    case .dateTime(let day, let time, let zone):
      let offset = Int64(zone.offsetSeconds)
      let parts = [
        seconds(day, time) - (form.usesUTC ? offset : 0), time % Temporal.nanosecondsPerSecond,
      ]
      guard let name = zone.name else { return write(form.usesUTC ? "I" : "F", parts + [offset]) }
      begin(form.usesUTC ? "i" : "f", 3)
      for part in parts { write(part) }
      write(name)
    case .duration(let duration):
      write(
        "E",
        [duration.months, duration.days, duration.seconds, duration.nanoseconds].map { Int64($0) })
    }
  }

  private mutating func write(_ tag: Unicode.Scalar, _ numbers: [Int64]) {
    begin(tag, numbers.count)
    for number in numbers { write(number) }
  }
}

// Protocol metadata.
extension PackStreamWriter {
  package static func encoded(_ metadata: Value) -> [UInt8] {
    var writer = PackStreamWriter(nil, Form())
    writer.write(metadata: metadata)
    return writer.bytes
  }

  /// Adds fields with encoded values to an encoded map.
  /// - Precondition: the result has at most 15 fields, so that its header stays one byte.
  package static func map(_ map: [UInt8] = [0xA0], adding fields: [(String, [UInt8])]) -> [UInt8] {
    var writer = PackStreamWriter(nil, Form())
    writer.beginMap(Int((map.first ?? 0) & 15) + fields.count)
    writer.bytes += map.dropFirst()
    for (name, value) in fields {
      writer.write(name)
      writer.bytes += value
    }
    return writer.bytes
  }

  private mutating func write(metadata: Value) {
    switch metadata {
    case .boolean(let isTrue): write(.boolean(isTrue))
    case .int32(let number): write(Int64(number))
    case .int64(let number): write(number)
    case .text(let text): write(text)
    case .array(let values):
      beginList(values.count)
      for value in values { write(metadata: value) }
    case .document(let fields):
      beginMap(fields.count)
      for field in fields {
        write(field.name)
        write(metadata: field.value)
      }
    default: write(.null)
    }
  }
}

extension NodeID {
  /// The result of `id()`, which is negative for virtual entities.
  var externalID: Int64 { Int64(number) - (isVirtual ? Int64(UInt32.max) + 1 : 0) }

  /// The result of `elementId()`.
  var elementID: String { "4:loupe:\(number)" }
}

extension RelationshipID {
  var externalID: Int64 { Int64(number) - (isVirtual ? Int64(UInt32.max) + 1 : 0) }

  var elementID: String { "5:loupe:\(number)" }
}
