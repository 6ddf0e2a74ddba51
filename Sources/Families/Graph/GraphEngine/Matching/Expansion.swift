import EngineAPI

/// Follows relationships from a node that is known.
///
/// A relationship is in a match once: those that the clause has found before are left out.
struct Expansion {
  private let edge: PatternGraph.Edge
  private let fromSlot: Int
  private let toSlot: Int
  /// The far node is known too, and must be the one that is reached.
  private let isInto: Bool
  private let goesOut: Bool
  private let goesIn: Bool
  private let types: TypeFilter
  /// Slots of relationships that the clause has found already.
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
    goesOut = direction != .left
    goesIn = direction != .right
    types = TypeFilter(edge.pattern.types, store)
    usedSlots = used.filter(edge.mayShareRelationships(with:)).map(\.slot)
    self.isReversed = !isForward
  }

  /// The path is found from its end.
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

  // One relationship.

  var stage: Stage {
    rowStage { (frame, next) throws(EngineError) in
      guard case .node(let from) = frame.slots[fromSlot] else { return true }
      guard frame.store.isThere(from) else { return true }
      frame.context.noteUse(of: from.number)
      var target: UInt32?
      if isInto {
        guard case .node(let id) = frame.slots[toSlot], frame.store.isThere(id) else { return true }
        target = id.number
      }
      let (outgoing, incoming) = (frame.store.outgoing, frame.store.incoming)
      if goesOut,
        !(try follow(outgoing, incoming, from: from.number, to: target, skipping: nil, frame, next))
      {
        return false
      }
      // A loop is in both lists.
      guard goesIn, !goesOut || target != from.number else { return true }
      let loop = goesOut && !isInto ? from.number : nil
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
      guard types.takes(link.type, frame.store), target == nil || link.neighbour == target,
        link.neighbour != node, !isUsed(link.relationship, frame)
      else { continue }
      try frame.context.step()
      frame.slots[edge.slot] = .relationship(RelationshipID(number: link.relationship))
      if let filter = edge.filter, !(try filter(frame)) { continue }
      if !isInto { frame.slots[toSlot] = .node(NodeID(number: link.neighbour)) }
      guard try next(frame) else { return false }
    }
    return true
  }

  // Paths of any length.

  /// A node on the path that is being followed, and how far its links have been looked at.
  private struct Place {
    var node: UInt32
    var outIndex = 0
    var inIndex = 0
  }

  var pathStage: Stage {
    rowStage { (frame, next) throws(EngineError) in
      guard case .node(let from) = frame.slots[fromSlot], frame.store.isThere(from) else {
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

  /// Goes as deep as it can, then back: without recursion, as a path may be long.
  private func walk(
    from start: UInt32, to target: UInt32?, _ frame: Frame,
    _ next: (Frame) throws(EngineError) -> Bool
  ) throws(EngineError) -> Bool {
    let length = edge.pattern.length ?? .init(min: 1, max: 1)
    var places = [Place(node: start)]
    var path: [UInt32] = []
    var onPath: Set<UInt32> = []
    if length.min == 0, !(try emit(path, start, target, frame, next)) { return false }
    while let last = places.indices.last {
      guard path.count < length.max ?? .max, let link = try step(&places[last], frame, path, onPath)
      else {
        places.removeLast()
        if let left = path.popLast() { onPath.remove(left) }
        continue
      }
      path.append(link.relationship)
      // A short path is searched faster than a set.
      if path.count == 16 {
        onPath = Set(path)
      } else if path.count > 16 {
        onPath.insert(link.relationship)
      }
      places.append(Place(node: link.neighbour))
      if path.count >= length.min,
        !(try emit(path, link.neighbour, target, frame, next))
      {
        return false
      }
    }
    return true
  }

  /// The next link that the path can go on with.
  private func step(
    _ place: inout Place, _ frame: Frame, _ path: [UInt32], _ onPath: Set<UInt32>
  ) throws(EngineError) -> AdjacencyList.Link? {
    let node = Int(place.node)
    while true {
      let link: AdjacencyList.Link
      if goesOut, place.outIndex < frame.store.outgoing[node].links.count {
        link = frame.store.outgoing[node].links[place.outIndex]
        place.outIndex += 1
      } else if goesIn, place.inIndex < frame.store.incoming[node].links.count {
        link = frame.store.incoming[node].links[place.inIndex]
        place.inIndex += 1
        if goesOut, link.neighbour == place.node { continue }
      } else {
        return nil
      }
      try frame.context.step()
      let isOnPath =
        path.count > 16 ? onPath.contains(link.relationship) : path.contains(link.relationship)
      guard types.takes(link.type, frame.store), !isOnPath, !isUsed(link.relationship, frame) else {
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
        // The list was given: only the same path will do.
        guard GraphValue.equals(frame.slots[edge.slot], .list(list)) == true else { return true }
      } else {
        frame.slots[edge.slot] = .list(list)
      }
    }
    if !isInto { frame.slots[toSlot] = .node(NodeID(number: node)) }
    return try next(frame)
  }
}
