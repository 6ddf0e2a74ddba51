/// How many of its nodes a scan read. A LIMIT, for example, stops it early.
struct ScanProgress: Equatable, Sendable {
  /// The slot that the scan fills, which identifies it in a plan.
  var slot: Int
  var readCount: Int
  var nodeCount: Int
}

extension QueryContext {
  /// Records a finished scan. If a scan runs repeatedly, its longest run is kept.
  func noteScan(into slot: Int, readCount: Int, of nodeCount: Int) {
    let scan = ScanProgress(slot: slot, readCount: readCount, nodeCount: nodeCount)
    guard let index = scans.firstIndex(where: { $0.slot == slot }) else {
      return scans.append(scan)
    }
    if readCount > scans[index].readCount { scans[index] = scan }
  }

  /// Records a node that the query used, unless an earlier one was recorded.
  @inline(__always)
  func noteUse(of node: UInt32) {
    if firstUsedNode == nil { firstUsedNode = node }
  }
}
