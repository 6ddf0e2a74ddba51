import EngineAPI

/// What large values take, reckoned from a few of their elements: MEMORY USAGE must not walk a key.
///
/// **Source:** Redis, object.c, objectComputeSize.
extension Entry {
  /// Values with at most so many elements are counted exactly.
  private static let countedMax = 128
  /// Elements that MEMORY USAGE looks at unless it is told.
  static let sampleCountDefault = 5

  /// What MEMORY USAGE answers, and what every view and `\why` show.
  var usageBytes: Int { memoryBytes(sampleCount: Self.sampleCountDefault) }

  /// The key with its value, as ``memoryBytes``.
  /// - Parameter sampleCount: elements to look at; 0 for all.
  /// - Complexity: O(sampleCount).
  func memoryBytes(sampleCount: Int) -> Int {
    guard sampleCount > 0, elementCount > max(Self.countedMax, sampleCount) else {
      return memoryBytes
    }
    let own = Heap.chunkSize(of: sizeBytes) + 8 + (hasExpiry ? 8 : 0)
    switch kind {
    case .quickList: return own + QuickList(payload: payload).sizeBytes(sampleCount: sampleCount)
    case .tableSet, .tableHash, .expiringHash:
      let extra = kind == .expiringHash ? ExpiringHash(payload: payload).extraSizeBytes : 0
      return own + extra + Heap.chunkSize(of: MemoryLayout<EntryTable>.size)
        + TableValue(payload: payload).table.pointee.sizeBytes(sampleCount: sampleCount)
    case .treeSortedSet:
      let set = TreeSortedSet.at(payload: payload)
      return own + Heap.chunkSize(of: MemoryLayout<TreeSortedSet>.size)
        + set.pointee.scores.estimatedSizeBytes
        + set.pointee.members.sizeBytes(sampleCount: sampleCount)
    case .stream:
      return own + Stream.at(payload: payload).pointee.sizeBytes(sampleCount: sampleCount)
    default: return memoryBytes
    }
  }
}

extension EntryTable {
  /// Slots and entries, these reckoned from some that are drawn; the same every time.
  fileprivate func sizeBytes(sampleCount: Int) -> Int {
    var random = SeededRandom(seed: 0)
    var sampled = 0
    for _ in 0..<sampleCount {
      guard let entry = randomEntry(&random) else { continue }
      sampled += Heap.chunkSize(of: entry.sizeBytes)
      if entry.kind == .blobString {
        sampled += Heap.chunkSize(of: Blob(payload: entry.payload).allocatedSizeBytes)
      }
    }
    return Heap.chunkSize(of: main.slotCount * 8) + (old.map { $0.slotCount * 8 } ?? 0)
      + sampled * count / sampleCount
  }
}

extension QuickList {
  fileprivate func sizeBytes(sampleCount: Int) -> Int {
    var sampled = 0
    var sampledCount = 0
    var node = header.pointee.first
    while let present = node, sampledCount < sampleCount {
      sampled += Heap.chunkSize(of: MemoryLayout<Node.Body>.size)
      sampled += Heap.chunkSize(of: present.pack.blob.allocatedSizeBytes)
      sampledCount += 1
      node = present.next
    }
    return Heap.chunkSize(of: MemoryLayout<Header>.size)
      + sampled * nodeCount / max(1, sampledCount)
  }
}

extension Stream {
  fileprivate func sizeBytes(sampleCount: Int) -> Int {
    var size = Heap.chunkSize(of: MemoryLayout<Self>.size) + nodes.sizeBytes + groups.sizeBytes
    let step = max(1, nodes.count / sampleCount)
    let sampled = stride(from: 0, to: nodes.count, by: step).map { node($0).sizeBytes }
    size += sampled.reduce(0, +) * nodes.count / max(1, sampled.count)
    for index in 0..<groups.count { size += groups[index].pointee.sizeBytes }
    return size
  }
}
