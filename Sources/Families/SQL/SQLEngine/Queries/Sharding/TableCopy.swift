import EngineAPI

/// Repeats the router's writes to a reference table in one shard's copy.
///
/// The router has already locked and checked each row. A copy has its own version numbers, so it
/// finds a row by its values.
final class TableCopy {
  /// After this many lookups without a unique key, one pass over the table is cheaper.
  private static let lookupCountMax = 16

  private let writer: RowWriter
  private let attributes: [Int]
  private var lookupCount = 0
  /// The first ``hashedCount`` versions, by their values.
  private var hashed: [[UInt8]: [Int]] = [:]
  private var hashedCount = 0

  /// The copies on all shards.
  static func all(of table: Relation, _ context: ExecutionContext) throws(EngineError)
    -> [TableCopy]
  {
    guard let branches = context.session.shardConnections else { return [] }
    branches.work.hasWrittenCopies = true
    if branches.traffic.reason.isEmpty {
      branches.traffic.reason = "every shard has a full copy of \(table.name)"
    }
    return try branches.host.shards.map { (shard) throws(EngineError) in
      let branch = try branches.connection(to: shard, "write to \(table.name)", locking: [])
      return TableCopy(try RowWriter(table, on: branch, context))
    }
  }

  private init(_ writer: RowWriter) {
    self.writer = writer
    attributes = writer.relation.liveColumns.map(\.index)
  }

  /// - Parameters: `old` is nil for an insert, and `new` for a delete.
  func replace(_ old: [SQLValue]?, by new: [SQLValue]?) throws(EngineError) {
    let found = try old.map(find)
    if let new {
      while try !writer.write(new, replacing: found) {}
    } else if let found {
      try writer.expire(found.index)
    }
    writer.finish()
  }

  /// The shard may not have learned yet that the row's last writer has committed.
  private func find(_ row: [SQLValue]) throws(EngineError) -> RowWriter.VersionedRow {
    let wanted = encoded(row)
    while true {
      var (pending, newer) = (Int?.none, Int?.none)
      for version in try candidates(for: row, wanted).reversed()
      where writer.mayBeLive(version) && encoded(writer.stored(version)) == wanted {
        let state = writer.context.visibility.state(
          of: writer.heap.version(version), index: version)
        guard state == .live else {
          pending = version
          continue
        }
        // Of equal rows, the statement must stop seeing one that it has seen.
        if writer.context.visibility.sees(writer.heap.version(version)) {
          return .init(index: version, row: writer.stored(version))
        }
        newer = version
      }
      if let newer { return .init(index: newer, row: writer.stored(newer)) }
      guard let pending, try writer.waitForWriter(of: pending) else {
        throw .internalError("a shard's copy of \"\(writer.relation.name)\" lacks a row")
      }
    }
  }

  private func candidates(for row: [SQLValue], _ wanted: [UInt8]) throws(EngineError) -> [Int] {
    try writer.refreshPlan()
    lookupCount += 1
    let indexes = writer.plan.indexes.filter { $0.hasEveryRow && $0.definition.state == .valid }
    if let index = indexes.first(where: \.isUnique) ?? indexes.first,
      let key = try index.treeKey(row, writer.context),
      index.isUnique && !key.hasNull || lookupCount <= Self.lookupCountMax
    {
      return Array(index.tree.versions(of: key.bytes))
    }
    for version in hashedCount..<writer.heap.versionCount where writer.mayBeLive(version) {
      try writer.context.checkInterrupt(atRow: version)
      hashed[encoded(writer.stored(version)), default: []].append(version)
    }
    hashedCount = writer.heap.versionCount
    while let last = hashed[wanted]?.last, !writer.mayBeLive(last) { hashed[wanted]?.removeLast() }
    return hashed[wanted] ?? []
  }

  private func encoded(_ row: [SQLValue]) -> [UInt8] {
    attributes.reduce(into: []) { ValueCodec.append(row[$1], to: &$0) }
  }
}
