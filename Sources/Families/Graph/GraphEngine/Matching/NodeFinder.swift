import EngineAPI

/// Calls a closure with each node that a scan or a seek finds for a row, until that returns false.
/// - Returns: false if the closure did.
typealias NodeFinder = (Frame, (UInt32) throws(EngineError) -> Bool) throws(EngineError) -> Bool

extension QueryCompiler {
  func finder(for access: NodeAccess, into slot: Int) -> NodeFinder {
    switch access {
    case .scan(let name, let join):
      let scan = NodeScan(label: name.map { store.labels.mention($0) }, slot: slot)
      guard let join else {
        return { (frame, take) throws(EngineError) in try scan.run(frame, take).wantsMore }
      }
      return { (frame, take) throws(EngineError) in try join.run(scan, frame, take) }
    case .seek(let seek):
      if case .equal(let value) = seek.bounds {
        return { [index = seek.index] (frame, take) throws(EngineError) in
          try IndexSeek.find(value, in: index, frame, take)
        }
      }
      return { (frame, take) throws(EngineError) in try seek.run(frame, take) }
    case .seekNumber(let number):
      return { (frame, take) throws(EngineError) in
        guard case .integer(let number) = try number(frame), let id = UInt32(exactly: number),
          frame.store.contains(NodeID(number: id))
        else { return true }
        return try take(id)
      }
    }
  }

  /// A stage that emits one row for each node found.
  static func rows(of find: @escaping NodeFinder, into slot: Int) -> Stage {
    rowStage { (frame, next) throws(EngineError) in
      try find(frame) { (node) throws(EngineError) in
        try frame.context.step()
        frame.slots[slot] = .node(NodeID(number: node))
        return try next(frame)
      }
    }
  }
}

/// Reads all nodes, or those with a label, in the order of their IDs.
struct NodeScan {
  var label: UInt32?
  /// The slot that the scan fills, which identifies it in a plan.
  var slot: Int

  func count(in store: GraphStore) -> Int {
    guard let label else { return store.nodeCount }
    return label < store.scans.count ? store.scans[Int(label)].count : 0
  }

  func includes(_ node: UInt32, _ store: GraphStore) -> Bool {
    label.map { store.hasLabel($0, node) } ?? store.contains(NodeID(number: node))
  }

  func run(_ frame: Frame, _ take: (UInt32) throws(EngineError) -> Bool) throws(EngineError)
    -> (wantsMore: Bool, readCount: Int)
  {
    let store = frame.store
    let nodeCount = count(in: store)
    var readCount = 0
    defer { frame.context.noteScan(into: slot, readCount: readCount, of: nodeCount) }
    guard let label else {
      for node in store.nodeNumbers {
        readCount &+= 1
        guard try take(UInt32(node)) else { return (false, readCount) }
      }
      return (true, readCount)
    }
    guard nodeCount > 0 else { return (true, 0) }
    // An Eager barrier precedes any clause that removes the label, so the list stays accurate.
    for node in store.scans[Int(label)] {
      readCount &+= 1
      guard try take(node) else { return (false, readCount) }
    }
    return (true, readCount)
  }
}
