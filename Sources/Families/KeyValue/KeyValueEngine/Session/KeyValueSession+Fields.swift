import EngineAPI

/// Tab completion of hash fields, as after `HGET key`.
extension KeyValueSession {
  /// The approximate maximum number of hash fields scanned for one completion.
  private static let scannedFieldsMax = 2_000
  private static let fieldCandidatesMax = 50

  /// The fields that match the prefix, sorted.
  /// - Parameter key: the unquoted key.
  func fieldCandidates(
    ofHash key: [UInt8], beginningWith prefix: [UInt8], isQuoted: Bool
  ) -> (candidates: [CompletionList.Candidate], isTruncated: Bool) {
    let now = engine.environment.time.nowMilliseconds
    let found = key.withUnsafeBytes {
      engine.keyspace.databases[databaseIndex].pointee.table.find($0)
    }
    guard let entry = found, entry.expiry.map({ $0 > now }) ?? true else { return ([], false) }
    var fields: [[UInt8]] = []
    var isTruncated = false
    func add(_ field: Word) {
      if field.starts(with: prefix) { fields.append(Array(field)) }
    }
    switch entry.kind {
    case .packedHash:
      let pack = Listpack(payload: entry.payload)
      var offset = 0
      while offset < pack.endOffset {
        add(pack.element(at: offset))
        offset = pack.next(pack.next(offset))
      }
    case .tableHash, .expiringHash:
      let table = TableValue(payload: entry.payload).table
      isTruncated = table.pointee.scan(from: 0, count: Self.scannedFieldsMax) { add($0.key) } != 0
    default: return ([], false)
    }
    fields.sort { $0.lexicographicallyPrecedes($1) }
    let candidates = fields.prefix(Self.fieldCandidatesMax).map { field in
      CompletionList.Candidate(
        isQuoted ? QuotedBytes.text(of: field) : QuotedBytes.plain(field), summary: "field")
    }
    return (candidates, isTruncated || fields.count > Self.fieldCandidatesMax)
  }
}
