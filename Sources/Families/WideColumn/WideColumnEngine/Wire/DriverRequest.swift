import Core
import DataFormats

/// What a driver asks for, beside the statement's text.
///
/// | part | is |
/// | --- | --- |
/// | version of the protocol, 3 to 5 | a byte |
/// | kind | a byte |
/// | keyspace that is meant where none is named | \[string\] |
/// | where the driver has found the server, `127.0.0.1:9042` | \[string\] |
/// | id of the trace, empty for none | \[short bytes\] |
/// | if it is traced: where the driver is | \[string\] |
/// | what is to be prepared | \[long string\] |
/// | of a statement: id of the columns that the driver knows, empty for none | \[short bytes\] |
/// | of a batch: its statements | as `BATCH` has them, with texts in the place of ids |
/// | the rest: consistency, values, page size, … | as the protocol has it |
///
/// **Source:** Cassandra's `native_protocol_v5.spec`, section 4.1.
struct DriverRequest {
  enum Kind: UInt8 {
    case statement, preparation, batch
    /// The session is to hear of changes of the schema.
    case registration
  }

  /// A statement of a batch.
  struct Part {
    var text: [UInt8]
    var keyspace: String?
    var values: BoundValues
  }

  var version: UInt8
  var kind: Kind
  var keyspace: String?
  var place: ServerPlace
  var traceID: [UInt8]?
  /// Where the driver is; told if it wants a trace.
  var client = ServerPlace()
  /// What is to be prepared.
  var preparedText: [UInt8] = []
  var knownColumnsID: [UInt8]?
  var batchKind = BatchStatement.Kind.logged
  var parts: [Part] = []
  var values = BoundValues()
  var consistency = Consistency.one
  var serialConsistency = Consistency.serial
  var skipsColumns = false
  /// In rows; nil for all of them at once.
  var pageSize: Int?
  var pagingState: [UInt8]?
  var timestamp: Int64?
  var nowSeconds: Int32?

  init(_ bytes: [UInt8]) throws(EngineError) {
    do throws(RecordFault) {
      self = try RecordReader.read(bytes) { (reader) throws(RecordFault) in
        try DriverRequest(&reader)
      }
    } catch { throw EngineError("ProtocolException", .usage, error.reason) }
  }

  private init(_ reader: inout RecordReader) throws(RecordFault) {
    version = try reader.byte()
    guard let kind = Kind(rawValue: try reader.byte()) else {
      throw reader.fault("there is no such kind of request")
    }
    self.kind = kind
    keyspace = try reader.name()
    place = ServerPlace(try reader.text(sizedBy: UInt16.self))
    traceID = try reader.identifier()
    if traceID != nil { client = ServerPlace(try reader.text(sizedBy: UInt16.self)) }
    switch kind {
    case .statement:
      knownColumnsID = try reader.identifier()
      consistency = try reader.consistency()
    case .batch:
      try readParts(&reader)
      consistency = try reader.consistency()
    case .preparation:
      preparedText = try reader.sized(by: Int32.self)
      return
    case .registration: return
    }
    try readOptions(&reader)
  }

  private mutating func readParts(_ reader: inout RecordReader) throws(RecordFault) {
    switch try reader.byte() {
    case 0: batchKind = .logged
    case 1: batchKind = .unlogged
    case 2: batchKind = .counter
    case let type: throw reader.fault("Invalid batch type \(type)")
    }
    for _ in 0..<(try reader.bigEndian(UInt16.self)) {
      let keyspace = try reader.name()
      let text = try reader.sized(by: Int32.self)
      parts.append(
        Part(text: text, keyspace: keyspace, values: try reader.values(version, areNamed: false)))
    }
  }

  private enum Flags {
    static let values: UInt32 = 0x01
    static let skipsColumns: UInt32 = 0x02
    static let pageSize: UInt32 = 0x04
    static let pagingState: UInt32 = 0x08
    static let serialConsistency: UInt32 = 0x10
    static let timestamp: UInt32 = 0x20
    static let names: UInt32 = 0x40
    static let keyspace: UInt32 = 0x80
    static let now: UInt32 = 0x100
  }

  private mutating func readOptions(_ reader: inout RecordReader) throws(RecordFault) {
    let flags =
      version >= 5 ? try reader.bigEndian(UInt32.self) : UInt32(try reader.byte())
    func has(_ flag: UInt32) -> Bool { flags & flag != 0 }
    if kind == .statement {
      if has(Flags.values) {
        values = try reader.values(version, areNamed: has(Flags.names))
      }
      skipsColumns = has(Flags.skipsColumns)
      if has(Flags.pageSize) {
        let size = try reader.bigEndian(Int32.self)
        pageSize = size > 0 ? Int(size) : nil
      }
      if has(Flags.pagingState) { pagingState = try reader.sized(by: Int32.self) }
    }
    if has(Flags.serialConsistency) { serialConsistency = try reader.consistency() }
    if has(Flags.timestamp) {
      let timestamp = try reader.bigEndian(Int64.self)
      guard timestamp != .min else {
        throw reader.fault(
          "Out of bound timestamp, must be in [\(Int64.min + 1), \(Int64.max)] (got \(timestamp))")
      }
      self.timestamp = timestamp
    }
    guard version >= 5 else { return }
    // Whoever hands the request over has seen to it.
    if has(Flags.keyspace) { _ = try reader.sized(by: UInt16.self) }
    if has(Flags.now) { nowSeconds = try reader.bigEndian(Int32.self) }
  }
}

extension RecordReader {
  fileprivate mutating func name() throws(RecordFault) -> String? {
    let name = try text(sizedBy: UInt16.self)
    return name.isEmpty ? nil : name
  }

  fileprivate mutating func identifier() throws(RecordFault) -> [UInt8]? {
    let bytes = try sized(by: UInt16.self)
    return bytes.isEmpty ? nil : bytes
  }

  fileprivate mutating func consistency() throws(RecordFault) -> Consistency {
    let code = Int(try bigEndian(UInt16.self))
    // The protocol's numbers are their places.
    guard code < Consistency.allCases.count else {
      throw fault("Unknown code \(code) for a consistency level")
    }
    return Consistency.allCases[code]
  }

  fileprivate mutating func values(_ version: UInt8, areNamed: Bool) throws(RecordFault)
    -> BoundValues
  {
    var bound = BoundValues()
    for _ in 0..<(try bigEndian(UInt16.self)) {
      if areNamed { bound.names.append(try text(sizedBy: UInt16.self)) }
      let size = try bigEndian(Int32.self)
      switch size {
      case 0...: bound.values.append(.bytes(Array(try take(Int(size)))))
      case -2 where version >= 4: bound.values.append(.unset)
      case -1: bound.values.append(.null)
      default:
        guard version < 4 else { throw fault("Invalid ByteBuffer length \(size)") }
        bound.values.append(.null)
      }
    }
    return bound
  }
}

/// Where a driver has found the server, or is itself.
struct ServerPlace: Equatable {
  var address: [UInt8] = [127, 0, 0, 1]
  var port: Int32 = 9042

  init() {}

  /// - Parameter text: `127.0.0.1:9042`, `[::1]:9042`; what is none of that means the usual place.
  init(_ text: String) {
    guard let colon = text.lastIndex(of: ":"), let port = Int32(text[text.index(after: colon)...])
    else { return }
    let host = text[..<colon].filter { $0 != "[" && $0 != "]" }
    guard let address = IPAddressText.bytes(of: host) else { return }
    (self.address, self.port) = (address, port)
  }
}
