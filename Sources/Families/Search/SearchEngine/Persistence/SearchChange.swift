import EngineAPI

/// One change, as stored in the log and the snapshot.
///
///     1  index       name, description (JSON)      index created, or its metadata changed
///     2  deleted     name
///     3  document    index, id, routing, version, sequence number, source
///     4  removed     index, id, version, sequence number
///     5  entry       kind, name, value (JSON)      templates, scripts, pipelines, settings
///     6  fields      index, mapping (JSON)         added by dynamic mapping
///     7  removed     index, id, routing, version, sequence number
///
/// Each change begins with its type number. Strings and lists are length-prefixed.
enum SearchChange {
  case index(String, JSON)
  case deleted(String)
  case document(
    index: String, id: String, routing: String?, version: Int64, sequenceNumber: Int64,
    source: [UInt8])
  case removed(index: String, id: String, routing: String?, version: Int64, sequenceNumber: Int64)
  /// Sets a catalog entry. A null value deletes it.
  case entry(kind: String, name: String, JSON)
  case fields(index: String, JSON)

  /// An estimate of the number of bytes that ``append(to:)`` writes.
  var expectedSizeBytes: Int {
    guard case .document(let index, let id, _, _, _, let source) = self else { return 64 }
    return 24 + index.utf8.count + id.utf8.count + source.count
  }

  func append(to bytes: inout [UInt8]) {
    switch self {
    case .index(let name, let description):
      bytes.append(1)
      bytes.append(text: name)
      bytes.append(sized: description.bytes)
    case .deleted(let name):
      bytes.append(2)
      bytes.append(text: name)
    case .document(let index, let id, let routing, let version, let sequenceNumber, let source):
      bytes.append(3)
      bytes.append(text: index)
      bytes.append(text: id)
      bytes.append(optional: routing) { $0.append(text: $1) }
      Varint.append(signed: version, to: &bytes)
      Varint.append(signed: sequenceNumber, to: &bytes)
      bytes.append(sized: source)
    case .removed(let index, let id, let routing, let version, let sequenceNumber):
      bytes.append(routing == nil ? 4 : 7)
      bytes.append(text: index)
      bytes.append(text: id)
      if let routing { bytes.append(text: routing) }
      Varint.append(signed: version, to: &bytes)
      Varint.append(signed: sequenceNumber, to: &bytes)
    case .entry(let kind, let name, let value):
      bytes.append(5)
      bytes.append(text: kind)
      bytes.append(text: name)
      bytes.append(sized: value.bytes)
    case .fields(let index, let additions):
      bytes.append(6)
      bytes.append(text: index)
      bytes.append(sized: additions.bytes)
    }
  }

  static func changes(in payload: [UInt8]) throws(RecordError) -> [SearchChange] {
    var changes: [SearchChange] = []
    var fault: RecordError?
    payload.withUnsafeBytes { bytes in
      var reader = RecordReader(bytes)
      do throws(RecordError) {
        while !reader.isAtEnd { changes.append(try SearchChange(&reader)) }
      } catch { fault = error }
    }
    if let fault { throw fault }
    return changes
  }

  private init(_ reader: inout RecordReader) throws(RecordError) {

    let kind = try reader.byte()
    switch kind {
    case 1: self = .index(try reader.text(), try reader.json())
    case 2: self = .deleted(try reader.text())
    case 3:
      self = .document(
        index: try reader.text(), id: try reader.text(),
        routing: try reader.optional { (reader) throws(RecordError) in try reader.text() },
        version: try reader.signed(), sequenceNumber: try reader.signed(),
        source: try reader.array())
    case 4, 7:
      self = .removed(
        index: try reader.text(), id: try reader.text(),
        routing: kind == 7 ? try reader.text() : nil, version: try reader.signed(),
        sequenceNumber: try reader.signed())
    case 5: self = .entry(kind: try reader.text(), name: try reader.text(), try reader.json())
    case 6: self = .fields(index: try reader.text(), try reader.json())
    default: throw reader.makeError("unknown kind of change")
    }
  }

  /// A short description of the change.
  var summary: String {
    switch self {
    case .index(let name, _), .fields(let name, _): "index \(name)"
    case .deleted(let name): "delete index \(name)"
    case .document(let index, let id, _, let version, _, _): "\(index)/\(id) version \(version)"
    case .removed(let index, let id, _, _, _): "delete \(index)/\(id)"
    case .entry(let kind, let name, _): "\(kind) \(name)"
    }
  }
}

extension RecordReader {
  /// Reads JSON text that has a length prefix.
  mutating func json() throws(RecordError) -> JSON {
    let text = try array()
    guard let value = try? JSON(parsing: text) else { throw makeError("no JSON") }
    return value
  }
}
