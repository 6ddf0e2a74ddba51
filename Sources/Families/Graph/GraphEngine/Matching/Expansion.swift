import EngineAPI

/// The Expand operator, which follows relationships from a bound node.
///
/// It enforces relationship uniqueness: relationships that the clause has already matched are
/// skipped.
struct Expansion {
  private let edge: PatternGraph.Edge
  private let fromSlot: Int
  private let toSlot: Int
  /// Whether the far node is bound too, as in Neo4j's `Expand(Into)`.
  private let isInto: Bool
  private let isOutgoing: Bool
  private let isIncoming: Bool
  private let types: TypeFilter
  /// The slots of the relationships that the clause has already matched.
  private let usedSlots: [Int]

  init(
    _ edge: PatternGraph.Edge, from node: Int, isInto: Bool, of graph: PatternGraph,
    after used: [PatternGraph.Edge], _ store: GraphStore
  ) {
    self.edge = edge
    self.isInto = isInto
    let isForward = edge.start == node
    fromSlot = graph.nodes[node].slot
    toSlot = graph.nodes[isForward ? edge.end : edge.start].slot
    let direction = isForward ? edge.pattern.direction : edge.pattern.direction.reversed
    isOutgoing = direction != .left
    isIncoming = direction != .right
    types = TypeFilter(edge.pattern.types, store)
    usedSlots = used.filter(edge.needsUniquenessCheck(with:)).map(\.slot)
    self.isReversed = !isForward
  }

  /// Whether the pattern is traversed from its end node to its start node.
  private let isReversed: Bool

  static func isUsed(_ relationship: UInt32, in value: GraphValue) -> Bool {
    switch value {
    case .relationship(let id): id.number == relationship
    case .list(let values):
      values.contains {
        if case .relationship(let id) = $0 { id.number == relationship } else { false }
      }
    default: false
    }
  }

  @inline(__always)
  private func isUsed(_ relationship: UInt32, _ frame: Frame) -> Bool {
    for slot in usedSlots where Self.isUsed(relationship, in: frame.slots[slot]) { return true }
    return false
  }

  // MARK: - Single relationships

  var stage: Stage {
    rowStage { (frame, next) throws(EngineError) in
      guard case .node(let from) = frame.slots[fromSlot] else { return true }
      guard frame.store.contains(from) else { return true }
      frame.context.noteUse(of: from.number)
      var target: UInt32?
      if isInto {
        guard case .node(let id) = frame.slots[toSlot], frame.store.contains(id) else {
          return true
        }
        target = id.number
      }
      let (outgoing, incoming) = (frame.store.outgoing, frame.store.incoming)
      if isOutgoing,
        !(try follow(outgoing, incoming, from: from.number, to: target, skipping: nil, frame, next))
      {
        return false
      }
      // A self-loop is in both adjacency lists, and must be matched only once.
      guard isIncoming, !isOutgoing || target != from.number else { return true }
      let loop = isOutgoing && !isInto ? from.number : nil
      return try follow(
        incoming, outgoing, from: from.number, to: target, skipping: loop, frame, next)
    }
  }

  private func follow(
    _ near: AdjacencyColumn, _ reverse: AdjacencyColumn, from: UInt32, to target: UInt32?,
    skipping loop: UInt32?, _ frame: Frame, _ next: (Frame) throws(EngineError) -> Bool
  ) throws(EngineError) -> Bool {
    if near.degree(of: Int(from)) >= IndexSeek.hubDegreeMin,
      let found = edge.farSeek?.links(of: from, in: near, reverse: reverse, frame)
    {
      return try found.withUnsafeBufferPointer { (links) throws(EngineError) in
        try follow(links, to: nil, frame, skippingLoopsOf: loop, next)
      }
    }
    let (links, neighbor) = near.links(of: from, to: target, reverse: reverse)
    return try follow(links, to: neighbor, frame, skippingLoopsOf: loop, next)
  }

  private func follow(
    _ links: UnsafeBufferPointer<AdjacencyList.Link>, to target: UInt32?, _ frame: Frame,
    skippingLoopsOf node: UInt32?, _ next: (Frame) throws(EngineError) -> Bool
  ) throws(EngineError) -> Bool {
    for link in links {
      guard types.accepts(link.type, frame.store), target == nil || link.neighbor == target,
        link.neighbor != node, !isUsed(link.relationship, frame)
      else { continue }
      try frame.context.step()
      frame.slots[edge.slot] = .relationship(RelationshipID(number: link.relationship))
      if let filter = edge.filter, !(try filter(frame)) { continue }
      if !isInto { frame.slots[toSlot] = .node(NodeID(number: link.neighbor)) }
      guard try next(frame) else { return false }
    }
    return true
  }

  // MARK: - Variable-length paths

  /// A depth-first search stack entry: a node on the current path, and the positions in its
  /// adjacency lists.
  private struct StackEntry {
    var node: UInt32
    var outIndex = 0
    var inIndex = 0
  }

  var pathStage: Stage {
    rowStage { (frame, next) throws(EngineError) in
      guard case .node(let from) = frame.slots[fromSlot], frame.store.contains(from) else {
        return true
      }
      frame.context.noteUse(of: from.number)
      var target: UInt32?
      if isInto {
        guard case .node(let id) = frame.slots[toSlot] else { return true }
        target = id.number
      }
      return try walk(from: from.number, to: target, frame, next)
    }
  }

  /// Enumerates paths depth-first. Iterative, because a path may be long.
  private func walk(
    from start: UInt32, to target: UInt32?, _ frame: Frame,
    _ next: (Frame) throws(EngineError) -> Bool
  ) throws(EngineError) -> Bool {
    let length = edge.pattern.length ?? .init(min: 1, max: 1)
    var stack = [StackEntry(node: start)]
    var path: [UInt32] = []
    var onPath: Set<UInt32> = []
    if length.min == 0, !(try emit(path, start, target, frame, next)) { return false }
    while let last = stack.indices.last {
      guard path.count < length.max ?? .max, let link = try step(&stack[last], frame, path, onPath)
      else {
        stack.removeLast()
        if let left = path.popLast() { onPath.remove(left) }
        continue
      }
      path.append(link.relationship)
      // For a short path, a linear search is faster than a set.
      if path.count == 16 {
        onPath = Set(path)
      } else if path.count > 16 {
        onPath.insert(link.relationship)
      }
      stack.append(StackEntry(node: link.neighbor))
      if path.count >= length.min,
        !(try emit(path, link.neighbor, target, frame, next))
      {
        return false
      }
    }
    return true
  }

  /// The next link that can extend the path; nil if the node has none left.
  private func step(
    _ entry: inout StackEntry, _ frame: Frame, _ path: [UInt32], _ onPath: Set<UInt32>
  ) throws(EngineError) -> AdjacencyList.Link? {
    let node = Int(entry.node)
    while true {
      let link: AdjacencyList.Link
      if isOutgoing, entry.outIndex < frame.store.outgoing[node].links.count {
        link = frame.store.outgoing[node].links[entry.outIndex]
        entry.outIndex += 1
      } else if isIncoming, entry.inIndex < frame.store.incoming[node].links.count {
        link = frame.store.incoming[node].links[entry.inIndex]
        entry.inIndex += 1
        if isOutgoing, link.neighbor == entry.node { continue }
      } else {
        return nil
      }
      try frame.context.step()
      let isOnPath =
        path.count > 16 ? onPath.contains(link.relationship) : path.contains(link.relationship)
      guard types.accepts(link.type, frame.store), !isOnPath, !isUsed(link.relationship, frame)
      else {
        continue
      }
      if let filter = edge.filter {
        frame.slots[edge.stepSlot] = .relationship(RelationshipID(number: link.relationship))
        guard try filter(frame) else { continue }
      }
      return link
    }
  }

  private func emit(
    _ path: [UInt32], _ node: UInt32, _ target: UInt32?, _ frame: Frame,
    _ next: (Frame) throws(EngineError) -> Bool
  ) throws(EngineError) -> Bool {
    if let target, node != target { return true }
    if edge.isNeeded || edge.isBound {
      let numbers = isReversed ? path.reversed() : path
      let list = numbers.map { GraphValue.relationship(RelationshipID(number: $0)) }
      if edge.isBound {
        // The relationship list is already bound, so only an identical path matches.
        guard GraphValue.equals(frame.slots[edge.slot], .list(list)) == true else { return true }
      } else {
        frame.slots[edge.slot] = .list(list)
      }
    }
    if !isInto { frame.slots[toSlot] = .node(NodeID(number: node)) }
    return try next(frame)
  }
}
