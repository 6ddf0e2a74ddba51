import EngineAPI

/// Estimates the size of large values from a sample of their elements, so that MEMORY USAGE does
/// not traverse the whole value.
///
/// **Source:** Redis, object.c, objectComputeSize.
extension Entry {
  /// Values with at most this many elements are measured exactly.
  private static let exactCountMax = 128
  /// The default SAMPLES count of MEMORY USAGE.
  static let sampleCountDefault = 5

  /// The size that MEMORY USAGE returns, also shown by views and `\why`.
  var usageBytes: Int { memoryBytes(sampleCount: Self.sampleCountDefault) }

  /// Estimates ``memoryBytes``, the size of the key and its value.
  /// - Parameter sampleCount: the number of elements to sample, or 0 for all.
  /// - Complexity: O(sampleCount).
  func memoryBytes(sampleCount: Int) -> Int {
    guard sampleCount > 0, elementCount > max(Self.exactCountMax, sampleCount) else {
      return memoryBytes
    }
    let overhead = Heap.chunkSize(of: sizeBytes) + 8 + (hasExpiry ? 8 : 0)
    switch kind {
    case .quickList:
      return overhead + QuickList(payload: payload).sizeBytes(sampleCount: sampleCount)
    case .tableSet, .tableHash, .expiringHash:
      let extra = kind == .expiringHash ? ExpiringHash(payload: payload).extraSizeBytes : 0
      return overhead + extra + Heap.chunkSize(of: MemoryLayout<EntryTable>.size)
        + TableValue(payload: payload).table.pointee.sizeBytes(sampleCount: sampleCount)
    case .treeSortedSet:
      let set = TreeSortedSet.at(payload: payload)
      return overhead + Heap.chunkSize(of: MemoryLayout<TreeSortedSet>.size)
        + set.pointee.scores.estimatedSizeBytes
        + set.pointee.members.sizeBytes(sampleCount: sampleCount)
    case .stream:
      return overhead + Stream.at(payload: payload).pointee.sizeBytes(sampleCount: sampleCount)
    default: return memoryBytes
    }
  }
}

extension EntryTable {
  /// The size of the slots, plus an estimate for the entries from a deterministic random sample.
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
