import EngineAPI

/// A hash join for a scan that runs once per incoming row and is filtered by equalities.
///
///     MATCH (p:P), (q:P) WHERE toLower(q.name) = p.key
///                              └─── inner ───┘   outer
///
/// Once the scan has read its nodes several times, the statement builds a ``JoinTable``, and later
/// rows read only the nodes with a matching hash. These come in the scan's order, and the
/// equalities remain as filters, so the result is the same.
struct ValueJoin {
  /// The minimum node count for a hash join. Fewer nodes are always scanned.
  static let nodeCountMin = 64
  /// Building the table costs about as much as this many full scans.
  private static let scanCountMax = 8

  /// Expressions that depend only on the properties of the scanned node.
  var inner: [Evaluator]
  /// The expressions that they must equal, which do not depend on that node.
  var outer: [Evaluator]
  /// Whether an outer expression uses a variable.
  var isCorrelated: Bool

  func run(_ scan: NodeScan, _ frame: Frame, _ take: (UInt32) throws(EngineError) -> Bool)
    throws(EngineError) -> Bool
  {
    let nodeCount = scan.count(in: frame.store)
    guard nodeCount >= Self.nodeCountMin else { return try scan.run(frame, take).wantsMore }
    let table = frame.context.joinTables[scan.slot] ?? JoinTable()
    if table.readCount == 0 { frame.context.joinTables[scan.slot] = table }
    if table.writtenCount != nil || table.readCount >= Self.scanCountMax * nodeCount {
      let hash: UInt64?
      do throws(EngineError) {
        try update(table, scan, frame)
        hash = try Self.hash(outer, frame)
      } catch {
        // The filter reports the error if a row reaches it.
        try frame.context.checkInterrupt()
        frame.context.joinTables[scan.slot] = nil
        return try scan.run(frame, take).wantsMore
      }
      guard let hash else { return true }
      return try table.entries.find(hash).forEach { (node) throws(EngineError) in
        scan.includes(node, frame.store) ? try take(node) : true
      }
    }
    let (wantsMore, readCount) = try scan.run(frame, take)
    table.readCount += readCount
    return wantsMore
  }

  /// Builds the table, or adds the nodes that the statement has written in the meantime.
  private func update(_ table: JoinTable, _ scan: NodeScan, _ frame: Frame) throws(EngineError) {
    let store = frame.store
    func add(_ node: UInt32) throws(EngineError) -> Bool {
      try frame.context.step()
      frame.slots[scan.slot] = .node(NodeID(number: node))
      if let hash = try Self.hash(inner, frame) { table.entries.insert(hash, node) }
      return true
    }
    if let writtenCount = table.writtenCount {
      for node in store.writtenNodes?[writtenCount...] ?? [] where scan.includes(node, store) {
        _ = try add(node)
      }
    } else {
      try frame.context.charge(64 * scan.count(in: store))
      _ = try scan.run(frame, add)
      if store.writtenNodes == nil { store.writtenNodes = [] }
    }
    table.writtenCount = store.writtenNodes?.count ?? 0
  }

  /// - Returns: nil if a value is null, which equals nothing.
  private static func hash(_ values: [Evaluator], _ frame: Frame) throws(EngineError) -> UInt64? {
    var hash: UInt64 = 0
    for evaluate in values {
      let value = try frame.context.admit(try evaluate(frame))
      if value.isNull { return nil }
      hash = (hash &* 0x9E37_79B9_7F4A_7C15) ^ StoredValue.hash(of: value)
    }
    return hash
  }
}

/// The state of a ``ValueJoin`` during one statement.
final class JoinTable {
  /// How many nodes the scan has read without the table.
  fileprivate var readCount = 0
  /// The nodes by hash. A node that the statement changes also stays listed under its old hash.
  fileprivate var entries = HashedEntries()
  /// The number of ``GraphStore/writtenNodes`` that the table includes; nil until it is built.
  fileprivate var writtenCount: Int?
}
