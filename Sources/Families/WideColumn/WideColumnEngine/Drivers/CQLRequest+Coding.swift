import DataFormats
import EngineAPI

/// Decoding from the protocol, and the form that journals store.
///
/// The first stored word is the statement's text, and the second has the fields below. Decoding
/// ignores any further words.
///
/// | field | encoding |
/// | --- | --- |
/// | protocol version, kind | one byte each |
/// | keyspace, server address | \[string\] each |
/// | trace id, empty for none | \[short bytes\] |
/// | if traced: the client's address | \[string\] |
/// | preparation: the text | \[long string\] |
/// | statement: the known columns id, empty for none | \[short bytes\] |
/// | batch: its statements | as in `BATCH`, with a keyspace and text in place of each id |
/// | statement and batch: the options | as in the protocol |
/// | prompt: the parameters | JSON, empty for none |
extension CQLRequest {
  private static let batchKinds: [BatchStatement.Kind] = [.logged, .unlogged, .counter]

  package var storedWords: [[UInt8]] {
    var fields = [version, kind.rawValue]
    fields.append(keyspace.utf8, sizedBy: UInt16.self)
    fields.append(serverAddress.utf8, sizedBy: UInt16.self)
    fields.append(trace?.id ?? [], sizedBy: UInt16.self)
    if let trace { fields.append(trace.clientAddress.utf8, sizedBy: UInt16.self) }
    switch (kind, parameters) {
    case (.statement, _): fields.append(knownColumnsID ?? [], sizedBy: UInt16.self)
    case (.preparation, _): fields.append(text, sizedBy: Int32.self)
    case (.batch, _):
      fields.append(UInt8(Self.batchKinds.firstIndex(of: batchKind) ?? 0))
      fields.append(bigEndian: UInt16(parts.count))
      for part in parts {
        fields.append((part.keyspace ?? "").utf8, sizedBy: UInt16.self)
        fields.append(part.statement.text, sizedBy: Int32.self)
        fields += part.encodedValues
      }
    case (.prompt, .positional(let values)): fields += JSON.array(values).serialized().utf8
    case (.prompt, .named(let values)): fields += JSON.object(values).serialized().utf8
    case (.prompt, .none), (.registration, _): break
    }
    return [title, fields + encodedOptions]
  }

  package init(storedWords words: [[UInt8]]) throws(EngineError) {
    guard words.count >= 2 else {
      throw EngineError("usage", .usage, "this family takes statements as text")
    }
    do throws(RecordError) {
      self = try RecordReader.read(words[1]) { (reader) throws(RecordError) in
        try CQLRequest(words[0], &reader)
      }
    } catch { throw EngineError("ProtocolException", .usage, error.reason) }
  }

  private init(_ title: [UInt8], _ reader: inout RecordReader) throws(RecordError) {
    let version = try reader.byte()
    guard let kind = Kind(rawValue: try reader.byte()) else {
      throw reader.makeError("there is no such kind of request")
    }
    let keyspace = try reader.text(sizedBy: UInt16.self)
    let serverAddress = try reader.text(sizedBy: UInt16.self)
    let trace = try reader.identifier().map { (id) throws(RecordError) in
      (id, try reader.text(sizedBy: UInt16.self))
    }
    let text: [UInt8]? =
      switch kind {
      case .statement, .prompt: title
      case .preparation: try reader.sized(by: Int32.self)
      case .batch, .registration: nil
      }
    self.init(kind, text.map(CQLStatement.init), version: version)
    (self.keyspace, self.serverAddress, self.trace) = (keyspace, serverAddress, trace)
    switch kind {
    case .statement:
      knownColumnsID = try reader.identifier()
      try readOptions(&reader)
    case .batch:
      for _ in 0..<(try readBatchHeader(&reader)) {
        let keyspace = try reader.text(sizedBy: UInt16.self)
        try readValues(&reader, of: CQLStatement(try reader.sized(by: Int32.self)), in: keyspace)
      }
      try readOptions(&reader)
    case .prompt:
      switch try? JSON(parsing: reader.remainingBytes()) {
      case .array(let values)?: parameters = .positional(values)
      case .object(let values)?: parameters = .named(values)
      default: break
      }
    case .preparation, .registration: break
    }
  }

  /// Reads a batch's type.
  /// - Returns: the number of statements that follow.
  package mutating func readBatchHeader(_ reader: inout RecordReader) throws(RecordError) -> UInt16
  {
    let type = Int(try reader.byte())
    guard type < Self.batchKinds.count else { throw reader.makeError("Invalid batch type \(type)") }
    batchKind = Self.batchKinds[type]
    return try reader.bigEndian()
  }

  /// Reads the values of a statement, and adds the statement to this batch.
  /// - Parameter keyspace: the one in which it was prepared; empty for the batch's keyspace.
  package mutating func readValues(
    _ reader: inout RecordReader, of statement: CQLStatement, in keyspace: String
  ) throws(RecordError) {
    let start = reader.offset
    let values = try reader.values(version, areNamed: false)
    parts.append(
      Part(
        statement: statement, keyspace: keyspace.isEmpty ? nil : keyspace, values: values,
        encodedValues: Array(reader.bytes[start..<reader.offset])))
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

  /// Reads the rest of a QUERY, EXECUTE or BATCH message.
  package mutating func readOptions(_ reader: inout RecordReader) throws(RecordError) {
    encodedOptions = Array(reader.bytes[reader.offset...])
    consistency = try reader.consistency()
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
        throw reader.makeError(
          "Out of bound timestamp, must be in [\(Int64.min + 1), \(Int64.max)] (got \(timestamp))")
      }
      self.timestamp = timestamp
    }
    guard version >= 5 else { return }
    if has(Flags.keyspace) { namedKeyspace = try reader.text(sizedBy: UInt16.self) }
    if has(Flags.now) { nowSeconds = try reader.bigEndian(Int32.self) }
  }
}

extension RecordReader {
  fileprivate mutating func identifier() throws(RecordError) -> [UInt8]? {
    let bytes = try sized(by: UInt16.self)
    return bytes.isEmpty ? nil : bytes
  }

  fileprivate mutating func consistency() throws(RecordError) -> Consistency {
    let code = Int(try bigEndian(UInt16.self))
    // The protocol's code for a level is its index in `allCases`.
    guard code < Consistency.allCases.count else {
      throw makeError("Unknown code \(code) for a consistency level")
    }
    return Consistency.allCases[code]
  }

  fileprivate mutating func values(_ version: UInt8, areNamed: Bool) throws(RecordError)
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
        guard version < 4 else { throw makeError("Invalid ByteBuffer length \(size)") }
        bound.values.append(.null)
      }
    }
    return bound
  }
}

/// The IP address and port of the server or of a driver.
struct InetEndpoint: Equatable {
  var address: [UInt8] = [127, 0, 0, 1]
  var port: Int32 = 9042

  init() {}

  /// - Parameter text: `127.0.0.1:9042` or `[::1]:9042`. Any other text yields the default address.
  init(_ text: String) {
    guard let colon = text.lastIndex(of: ":"), let port = Int32(text[text.index(after: colon)...])
    else { return }
    let host = text[..<colon].filter { $0 != "[" && $0 != "]" }
    guard let address = IPAddressText.bytes(of: host) else { return }
    (self.address, self.port) = (address, port)
  }
}
