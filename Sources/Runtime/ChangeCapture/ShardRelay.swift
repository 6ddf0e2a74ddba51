import EngineAPI

/// Merges the logs of a table's shards into its topic.
///
///     n1 ─ log ─┐
///     n2 ─ log ─┼─► topic        position: a cursor in each log, and the topic's end
///     n3 ─ log ─┘
///
/// A row that moves looks like a deletion in one log, and a merge removes a whole log. The cluster
/// therefore discards the position before it moves rows. Without a position, the relay
/// *reconciles*: it skips to the end of each log, and sends the differences between the table and
/// the topic.
///
/// Invariant: the topic up to a saved position, followed by the logs after its cursors, gives the
/// table's rows.
struct ShardRelay {
  private struct Position {
    /// By shard.
    var cursors: [Int: String] = [:]
    /// The ``FlowShape/version`` of the topic's rows.
    var schema = ""
    var endOffset = 0
    /// The ``Change/number`` and ``Change/shift`` of the topic's newest change.
    var number = 0
    var shift = 0
  }

  private let source: any ShardSource
  private let shards: any Shards
  private let topic: any ChangeLog
  private let databases: any Databases
  private var position = Position()
  private(set) var shape: FlowShape
  private(set) var sentCount = 0

  /// - Returns: nil if the source is not sharded.
  init?(
    _ sources: [any ChangeSource], _ shape: FlowShape, _ topic: any ChangeLog,
    _ databases: any Databases
  ) {
    guard let shards = (databases as? any ShardedDatabases)?.shards(of: sources[0].family),
      let source = sources[0] as? any ShardSource
    else { return nil }
    (self.source, self.shards, self.shape) = (source, shards, shape)
    (self.topic, self.databases) = (topic, databases)
  }

  /// Object IDs can differ between shards, so this always asks the first, which is never removed.
  func currentShape() throws(EngineError) -> FlowShape {
    try source.shape(shards.shard(shards.nodes[0]))
  }

  private func nodesToRead() throws(EngineError) -> [Int] {
    try shards.isCopied(shape.table) ? [shards.nodes[0]] : shards.nodes
  }

  /// Sends all pending changes to the topic.
  /// - Throws: the error of a shard, after the changes of the other shards have been sent.
  mutating func advance() throws(EngineError) {
    var (isTruncated, failure) = (false, EngineError?.none)
    let (saved, nodes) = (try savedPosition(), try nodesToRead())
    if saved?.schema != shape.version { shape = try currentShape() }
    guard let saved, saved.cursors.keys.sorted() == nodes,
      try saved.endOffset == (topic.newest(databases)?.offset ?? -1) + 1
    else { return try reconcile(truncates: false) }
    position = saved
    for node in nodes {
      do throws(EngineError) {
        if try relayUntilTruncation(from: node) { isTruncated = true }
      } catch { failure = failure ?? error }
    }
    if isTruncated { try discardPosition() }
    if let failure { throw failure }
    let (isDiscarded, version) = (try savedPosition() == nil, try currentShape().version)
    if isDiscarded || version != position.schema {
      try reconcile(truncates: isTruncated)
    }
  }

  /// Every shard logs a truncation, which must not delete the newer rows of another shard.
  /// - Returns: whether it has reached one, or a row of another definition.
  private mutating func relayUntilTruncation(from node: Int) throws(EngineError) -> Bool {
    let shard = shards.shard(node)
    while let cursor = position.cursors[node] {
      let changes = try source.changes(after: cursor, on: shard, router: databases)
      // A query through the router takes time, in which a split can finish.
      guard let last = changes.last, try savedPosition() != nil else { break }
      for change in changes {
        if change.operation == .truncate || shape.lacksColumn(of: change) { return true }
        try send(named(change))
      }
      position.cursors[node] = try source.acknowledge(through: last, after: cursor, on: shard)
      guard try savedPosition() != nil else { break }
      try savePosition()
    }
    return false
  }

  private func named(_ change: Change) -> Change {
    var change = change
    change.key = shape.ordered(change.key)
    if change.name.isEmpty { change.name = RecordKey.of(change.key, in: shape) }
    return change
  }

  private mutating func send(_ change: Change) throws(EngineError) {
    var change = change
    position.number += 1
    (change.number, change.shift) = (position.number, position.shift)
    change.schema = position.schema
    try topic.append(change, databases)
    position.endOffset += 1
    sentCount += 1
  }

  // MARK: - Reconciling

  /// No client runs meanwhile, so the rows that it reads are those at the new cursors.
  private mutating func reconcile(truncates: Bool) throws(EngineError) {
    try discardPosition()
    shape = try currentShape()
    position = Position(schema: shape.version)
    let nodes = try nodesToRead()
    for node in shards.nodes {
      if nodes.contains(node) {
        position.cursors[node] = try source.skipToEnd(on: shards.shard(node))
      } else {
        try source.end(on: shards.shard(node))
      }
    }
    position.endOffset = (try topic.newest(databases)?.offset ?? -1) + 1
    var (sent, newest) = try topic.rows(before: position.endOffset, databases)
    (position.number, position.shift) = (newest?.number ?? 0, newest?.shift ?? 0)
    if let newest, truncates || newest.schema != shape.version {
      try send(Change(number: 0, .truncate, key: [], row: nil))
      sent = []
    }
    try sendDifferences(from: sent, on: nodes)
    try savePosition()
  }

  private mutating func sendDifferences(from sent: [Change], on nodes: [Int]) throws(EngineError) {
    // Swift's strings are equal if their normal forms are, so bytes are compared.
    func bytes(_ change: Change) -> [UInt8] {
      Array(JSON.object(change.row ?? []).serialized().utf8)
    }
    var unseen: [[UInt8]: Change] = [:]
    for change in sent { unseen[Array(change.name.utf8)] = change }
    for shard in nodes.map(shards.shard) {
      var rows = try source.rows(after: nil, on: shard)
      while let last = rows.last {
        for var row in rows.map(named) {
          let old = unseen.removeValue(forKey: Array(row.name.utf8))
          if !sent.isEmpty { row.operation = old == nil ? .insert : .update }
          if old.map(bytes) != bytes(row) { try send(row) }
        }
        rows = try source.rows(after: last, on: shard)
      }
    }
    for var change in sent where unseen[Array(change.name.utf8)] != nil {
      (change.operation, change.row) = (.delete, nil)
      try send(change)
    }
  }

  // MARK: - The position

  private func savedPosition() throws(EngineError) -> Position? {
    guard let json = try shards.position(of: shape.table),
      case .object(let members)? = json["cursors"], let schema = json["schema"]?.stringValue,
      let end = Int(json["end"]?.serialized() ?? ""),
      let number = Int(json["number"]?.serialized() ?? ""),
      let shift = Int(json["shift"]?.serialized() ?? "")
    else { return nil }
    var saved = Position(schema: schema, endOffset: end, number: number, shift: shift)
    for member in members {
      guard let node = Int(member.name), shards.nodes.contains(node) else { return nil }
      saved.cursors[node] = member.value.stringValue
    }
    return saved
  }

  private func savePosition() throws(EngineError) {
    let cursors = position.cursors.sorted { $0.key < $1.key }.map {
      JSON.Member("\($0.key)", .string($0.value))
    }
    let json: JSON = [
      "cursors": .object(cursors), "schema": .string(position.schema),
      "end": .int(position.endOffset), "number": .int(position.number),
      "shift": .int(position.shift),
    ]
    try shards.save(position: json, of: shape.table)
  }

  private func discardPosition() throws(EngineError) {
    if try savedPosition() != nil { try shards.save(position: nil, of: shape.table) }
  }

  /// The changes in the logs. A reconciliation that is due counts as one.
  func pendingCount() throws(EngineError) -> Int {
    guard let saved = try savedPosition() else { return 1 }
    var count = try currentShape().version == saved.schema ? 0 : 1
    for (node, cursor) in saved.cursors.sorted(by: { $0.key < $1.key }) {
      count += try source.pendingCount(after: cursor, on: shards.shard(node))
    }
    return count
  }

  func end() throws(EngineError) {
    try discardPosition()
    for node in shards.nodes { try source.end(on: shards.shard(node)) }
  }
}
