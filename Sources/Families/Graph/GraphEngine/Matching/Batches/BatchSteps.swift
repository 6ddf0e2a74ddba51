import EngineAPI

/// The batched start step: pairs each input row with every node that a scan or an index seek finds.
final class BatchStart: BatchTarget {
  private let output: BatchOutput
  private let column: Int?
  /// Whether the lookup depends on the input row.
  private let needsRow: Bool
  private let find: NodeFinder

  init(_ output: BatchOutput, into slot: Int, needsRow: Bool, _ find: @escaping NodeFinder) {
    self.output = output
    column = output.batch.index(of: slot)
    self.needsRow = needsRow
    self.find = find
  }

  func take(_ input: MatchBatch, _ frame: Frame) throws(EngineError) -> Bool {
    for row in 0..<input.count {
      if needsRow { input.load(row, into: frame) }
      let wantsMore = try find(frame) { (node) throws(EngineError) in
        let outputRow = output.add(row, of: input)
        if let column { output.batch[column][outputRow] = node }
        return output.batch.isFull ? try output.passOn(frame) : true
      }
      guard wantsMore else { return false }
    }
    return true
  }

  func flush(_ frame: Frame) throws(EngineError) -> Bool { try output.flush(frame) }
}

/// The batched form of ``Expansion``: follows one relationship from each row's node.
final class BatchExpansion: BatchTarget {
  struct Specification {
    var from: Int
    /// The column of the far node, if it is already bound.
    var target: Int?
    var isOutgoing: Bool
    var isIncoming: Bool
    var types: TypeFilter
    /// The columns of relationships that are already matched and must not be reused.
    var used: [Int]
    var farSeek: IndexSeek?
  }

  /// Constraints on the node that a link leads to.
  private struct LinkConstraint {
    /// The required neighbor; nil for any.
    var target: UInt32?
    /// A neighbor to exclude, so that a self-loop is not matched twice.
    var loop: UInt32?
  }

  private let specification: Specification
  private let output: BatchOutput
  private let linkColumn: Int?
  private let nodeColumn: Int?
  /// The only accepted type; nil if `types` has to be evaluated for each link.
  private let type: UInt32?
  private let acceptsAllTypes: Bool

  init(_ specification: Specification, _ output: BatchOutput, link: Int, node: Int) {
    self.specification = specification
    self.output = output
    linkColumn = output.batch.index(of: link)
    nodeColumn = specification.target == nil ? output.batch.index(of: node) : nil
    type = if case .one(let number) = specification.types { number } else { nil }
    acceptsAllTypes = if case .all = specification.types { true } else { false }
  }

  func take(_ input: MatchBatch, _ frame: Frame) throws(EngineError) -> Bool {
    let (outgoing, incoming) = (frame.store.outgoing, frame.store.incoming)
    let from = input[specification.from]
    if input.count > 0 { frame.context.noteUse(of: from[0]) }
    for row in 0..<input.count {
      let node = from[row]
      let target = specification.target.map { input[$0][row] }
      if specification.isOutgoing,
        !(try follow(
          outgoing, incoming, from: node, LinkConstraint(target: target), input, row, frame))
      {
        return false
      }
      // A self-loop is in both adjacency lists, and must be matched only once.
      if specification.isIncoming, !specification.isOutgoing || target != node {
        let constraint = LinkConstraint(
          target: target, loop: specification.isOutgoing && target == nil ? node : nil)
        guard try follow(incoming, outgoing, from: node, constraint, input, row, frame) else {
          return false
        }
      }
    }
    return true
  }

  @inline(__always)
  private func follow(
    _ near: AdjacencyColumn, _ reverse: AdjacencyColumn, from node: UInt32,
    _ constraint: LinkConstraint,
    _ input: MatchBatch, _ row: Int, _ frame: Frame
  ) throws(EngineError) -> Bool {
    if near.degree(of: Int(node)) >= IndexSeek.hubDegreeMin, let seek = specification.farSeek {
      input.load(row, into: frame)
      if let found = seek.links(of: node, in: near, reverse: reverse, frame) {
        return try found.withUnsafeBufferPointer { (links) throws(EngineError) in
          try follow(links, constraint, input, row, frame)
        }
      }
    }
    let (links, neighbor) = near.links(of: node, to: constraint.target, reverse: reverse)
    return try follow(
      links, LinkConstraint(target: neighbor, loop: constraint.loop), input, row, frame)
  }

  private func follow(
    _ links: UnsafeBufferPointer<AdjacencyList.Link>, _ constraint: LinkConstraint,
    _ input: MatchBatch, _ row: Int,
    _ frame: Frame
  ) throws(EngineError) -> Bool {
    var next = 0
    while next < links.count {
      let first = output.batch.count
      next = fill(links, from: next, constraint, input, row, frame.store)
      output.fillKept(from: first, with: row, of: input)
      if output.batch.isFull, !(try output.passOn(frame)) { return false }
    }
    return true
  }

  /// Adds one row per matching link until the links run out or the batch is full.
  /// - Returns: the index of the link at which to resume.
  private func fill(
    _ links: UnsafeBufferPointer<AdjacencyList.Link>, from start: Int, _ constraint: LinkConstraint,
    _ input: MatchBatch, _ row: Int, _ store: GraphStore
  ) -> Int {
    let (batch, room) = (output.batch, output.batch.limit)
    let (relationships, neighbors) = (linkColumn.map { batch[$0] }, nodeColumn.map { batch[$0] })
    let (type, target, loop, takesAllTypes) = (
      type, constraint.target, constraint.loop, acceptsAllTypes
    )
    let hasUsed = !specification.used.isEmpty
    var (index, outputRow) = (start, output.batch.count)
    while index < links.count, outputRow < room {
      let link = links[index]
      index += 1
      if let target, link.neighbor != target { continue }
      if link.neighbor == loop { continue }
      if let type {
        if link.type != type { continue }
      } else if !takesAllTypes, !specification.types.accepts(link.type, store) {
        continue
      }
      if hasUsed, specification.used.contains(where: { input[$0][row] == link.relationship }) {
        continue
      }
      relationships?[outputRow] = link.relationship
      neighbors?[outputRow] = link.neighbor
      outputRow += 1
    }
    output.batch.count = outputRow
    return index
  }

  func flush(_ frame: Frame) throws(EngineError) -> Bool { try output.flush(frame) }
}

/// The batched filter step: removes the rows that fail a test.
final class BatchFilter: BatchTarget {
  enum Test {
    /// Compares a property with a value that is constant for the batch.
    case fixed(BatchPart, Comparison.Operator, Evaluator)
    case properties(BatchPart, Comparison.Operator, BatchPart)
    case label(slot: Int, UInt32)
    /// Any other predicate, evaluated one row at a time.
    case rows(Filter)
  }

  private let test: Test
  private let target: any BatchTarget
  private let kept = UnsafeMutablePointer<UInt16>.allocate(capacity: MatchBatch.rowCountMax)

  init(_ test: Test, _ target: any BatchTarget) {
    self.test = test
    self.target = target
  }

  deinit { kept.deallocate() }

  func take(_ batch: MatchBatch, _ frame: Frame) throws(EngineError) -> Bool {
    let count = try select(from: batch, frame)
    batch.keep(UnsafeBufferPointer(start: kept, count: count))
    return count > 0 ? try target.take(batch, frame) : true
  }

  func flush(_ frame: Frame) throws(EngineError) -> Bool { try target.flush(frame) }

  /// Writes the indexes of the passing rows to `kept`, and returns their count.
  private func select(from batch: MatchBatch, _ frame: Frame) throws(EngineError) -> Int {
    let store = frame.store
    var count = 0
    @inline(__always) func keep(_ row: Int, _ isKept: Bool) {
      kept[count] = UInt16(truncatingIfNeeded: row)
      count += Int(counting: isKept)
    }
    switch test {
    case .fixed(let part, let operation, let right):
      guard let column = part.column(in: batch) else { return 0 }
      let right = StoredValue(try right(frame))
      defer { right.release() }
      for row in 0..<batch.count {
        keep(row, column.value(at: row, store).satisfies(operation, right))
      }
    case .properties(let left, let operation, let right):
      guard let left = left.column(in: batch), let right = right.column(in: batch) else { return 0 }
      for row in 0..<batch.count {
        keep(row, left.value(at: row, store).satisfies(operation, right.value(at: row, store)))
      }
    case .label(let slot, let label):
      guard let index = batch.index(of: slot) else { return 0 }
      for row in 0..<batch.count { keep(row, store.hasLabel(label, batch[index][row])) }
    case .rows(let filter):
      for row in 0..<batch.count {
        batch.load(row, into: frame)
        keep(row, try filter(frame))
      }
    }
    return count
  }
}

/// The last batched step. It passes whole batches to the next stage if that accepts them, or else
/// single rows.
final class BatchEnd: BatchTarget {
  private let next: Flow

  init(_ next: Flow) { self.next = next }

  func take(_ batch: MatchBatch, _ frame: Frame) throws(EngineError) -> Bool {
    if let takeBatch = next.takeBatch { return try takeBatch(batch, frame) }
    for row in 0..<batch.count {
      batch.load(row, into: frame)
      guard try next.push(frame) else { return false }
    }
    return true
  }

  func flush(_ frame: Frame) throws(EngineError) -> Bool { true }
}
