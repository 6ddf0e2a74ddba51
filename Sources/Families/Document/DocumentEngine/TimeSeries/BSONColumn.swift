import EngineAPI

/// Reads a compressed column of a time series bucket (BSON binary subtype 7).
///
/// | first byte | is followed by |
/// | --- | --- |
/// | a BSON type | An empty name and an uncompressed value |
/// | 0x80 to 0xDF | One to sixteen words of ``Simple8b`` with differences; see ``DeltaDecoder`` |
/// | 0xF0 to 0xF2 | A reference object, the blocks of its scalar fields interleaved, and 0x00 |
/// | 0x00 | Nothing: the column ends |
struct BSONColumn {
  static let corruptionError = EngineError.server(
    .invalidBSON, "a column of a time series bucket is damaged")

  /// A field of a reference object.
  private indirect enum Node {
    /// The position of its stream.
    case scalar(Int)
    case container([(name: String, node: Node)], isArray: Bool)
  }

  /// One field's decoder, with the decoded values that have not been consumed yet.
  private struct Stream {
    var decoder: DeltaDecoder
    var pending: ArraySlice<BSONValue?> = []
  }

  private var rest: ArraySlice<UInt8>
  private var streams: [Stream] = []
  private let context: CommandContext

  /// The value of each row; nil where the field is missing.
  static func values(in bytes: [UInt8], _ context: CommandContext) throws(EngineError)
    -> [BSONValue?]
  {
    var column = BSONColumn(rest: bytes[...], context: context)
    var (values, decoder) = ([BSONValue?](), DeltaDecoder(nil))
    while let control = column.rest.first, control != 0 {
      if (0xF0...0xF2).contains(control) {
        values += try column.interleaved()
        decoder = DeltaDecoder(values.last ?? nil)
      } else {
        values += try column.block(&decoder)
      }
    }
    return values
  }

  /// - Parameter element: a type, an empty name and a value.
  static func value(ofElement element: [UInt8]) throws(EngineError) -> BSONValue {
    var bytes: [UInt8] = []
    bytes.append(littleEndian: Int32(truncatingIfNeeded: element.count + 5))
    guard let value = try BSONDocument(checking: bytes + element + [0])[""] else {
      throw corruptionError
    }
    return value
  }

  private mutating func take(_ count: Int) throws(EngineError) -> [UInt8] {
    guard count <= rest.count else { throw Self.corruptionError }
    defer { rest = rest.dropFirst(count) }
    return Array(rest.prefix(count))
  }

  private static func number(_ littleEndian: some BidirectionalCollection<UInt8>) -> UInt64 {
    littleEndian.reversed().reduce(0) { $0 << 8 | UInt64($1) }
  }

  /// Reads an uncompressed value or a block of differences.
  private mutating func block(_ decoder: inout DeltaDecoder) throws(EngineError) -> [BSONValue?] {
    guard let control = rest.first else { throw Self.corruptionError }
    guard (0x80...0xDF).contains(control) else {
      let value = try Self.value(ofElement: try take(2 + (try literalSize(control))))
      decoder = DeltaDecoder(value)
      return [value]
    }
    rest.removeFirst()
    var words: [UInt64] = []
    for _ in 0...control & 15 { words.append(Self.number(try take(8))) }
    let values = try decoder.decode(control: control, words)
    try context.spend(bytes: values.count * 64)
    return values
  }

  private func literalSize(_ control: UInt8) throws(EngineError) -> Int {
    let payload = rest.dropFirst(2)
    let size = Int(Self.number(payload.prefix(4)))
    switch BSONType(control) {
    case .null, .undefined, .minKey, .maxKey: return 0
    case .bool: return 1
    case .int32: return 4
    case .double, .int64, .date, .timestamp: return 8
    case .objectID: return 12
    case .decimal128: return 16
    case .document, .array, .javascriptWithScope: return size
    case .string, .symbol, .javascript: return size + 4
    case .binary: return size + 5
    case .dbPointer: return size + 16
    case .regex:
      return payload.split(separator: 0, maxSplits: 2, omittingEmptySubsequences: false).prefix(2)
        .reduce(2) { $0 + $1.count }
    default: throw Self.corruptionError
    }
  }

  // MARK: - Objects

  private mutating func interleaved() throws(EngineError) -> [BSONValue?] {
    let mode = rest.removeFirst()
    let reference = try BSONDocument(checking: try take(Int(Self.number(rest.prefix(4)))))
    streams = []
    let root = node(
      reference.map { ($0.name, $0.value) }, isArray: mode == 0xF2, entersArrays: mode != 0xF0)
    guard !streams.isEmpty else { throw Self.corruptionError }
    var rows: [BSONValue?] = []
    while !streams[0].pending.isEmpty || rest.first != 0 {
      try context.spend(bytes: reference.sizeBytes)
      rows.append(try next(root))
    }
    rest.removeFirst()
    return rows
  }

  private mutating func node(_ fields: [(String, BSONValue)], isArray: Bool, entersArrays: Bool)
    -> Node
  {
    let children = fields.map { name, value -> (String, Node) in
      if let inner = value.document {
        let fields = inner.map { ($0.name, $0.value) }
        return (name, node(fields, isArray: false, entersArrays: entersArrays))
      }
      if entersArrays, let inner = value.array {
        return (name, node(inner.map { ("", $0) }, isArray: true, entersArrays: true))
      }
      streams.append(Stream(decoder: DeltaDecoder(value)))
      return (name, .scalar(streams.count - 1))
    }
    return .container(children, isArray: isArray)
  }

  /// A field's value in the next row. Its next block is stored where the field first needs it.
  private mutating func next(_ node: Node) throws(EngineError) -> BSONValue? {
    switch node {
    case .scalar(let position):
      if streams[position].pending.isEmpty {
        var decoder = streams[position].decoder
        let values = try block(&decoder)
        streams[position] = Stream(decoder: decoder, pending: values[...])
      }
      return streams[position].pending.popFirst() ?? nil
    case .container(let children, let isArray):
      var fields: [(String, BSONValue)] = []
      for (name, child) in children {
        if let value = try next(child) { fields.append((name, value)) }
      }
      guard !fields.isEmpty || children.isEmpty else { return nil }
      return isArray ? .array(fields.map(\.1)) : .document(BSONDocument(fields))
    }
  }
}
