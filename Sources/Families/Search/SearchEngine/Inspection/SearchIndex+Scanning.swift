import EngineAPI

/// Ranges of offsets that a list shows one after another, such as one for each segment.
struct ChainedRanges {
  typealias Position = (part: Int, offset: Int)

  let ranges: [Range<Int>]

  init(_ ranges: [Range<Int>]) { self.ranges = ranges }

  /// Visits the offsets from `start`, or else from one end, until `visit` returns false.
  func scan(from start: Position?, isBackward: Bool, _ visit: (Int, Int) -> Bool) {
    let step = isBackward ? -1 : 1
    var part = start?.part ?? (isBackward ? ranges.count - 1 : 0)
    while ranges.indices.contains(part) {
      let range = ranges[part]
      var offset = isBackward ? range.upperBound - 1 : range.lowerBound
      if let start, start.part == part {
        offset = isBackward ? min(offset, start.offset) : max(offset, start.offset)
      }
      while range.contains(offset) {
        guard visit(part, offset) else { return }
        offset += step
      }
      part += step
    }
  }
}

extension Segment {
  var name: String { "_\(number)" }

  /// A top-level document itself, or the document that contains a nested object.
  func root(of document: UInt32) -> StoredDocument? { stored[Int(roots[Int(document)])] }
}

extension SearchIndex {
  /// Visits the newest version of each document: those in segments, then the buffered ones.
  func scanDocuments(from id: String?, isBackward: Bool, _ visit: (StoredDocument) -> Bool) {
    let readers = localReaders
    let parts = ChainedRanges(readers.map { 0..<$0.segment.count } + [0..<builder.count])
    let start = id.flatMap { documents[$0] }.flatMap(position)
    parts.scan(from: start, isBackward: isBackward) { part, offset in
      let isBuffered = part == readers.count
      guard isBuffered || readers[part].live[UInt32(offset)],
        let document = isBuffered ? builder.stored[offset] : readers[part].segment.stored[offset],
        isCurrent(document)
      else { return true }
      return visit(document)
    }
  }

  /// False if a later write has replaced or deleted this version.
  func isCurrent(_ document: StoredDocument) -> Bool { documents.contains(document) }

  private func position(of document: StoredDocument) -> ChainedRanges.Position? {
    if let location = document.location {
      let part = localReaders.firstIndex { $0.segment.number == location.segment }
      return part.map { ($0, Int(location.document)) }
    }
    // The buffer is ordered by sequence number, except while an index is being copied.
    let stored = builder.stored
    let guess = stored.indices.partitionPoint { offset in
      let root = stored[offset...].first { $0 != nil } ?? nil
      return root?.sequenceNumber ?? .max < document.sequenceNumber
    }
    let offset =
      stored[guess...].firstIndex { $0 === document } ?? stored.firstIndex { $0 === document }
    return offset.map { (localReaders.count, $0) }
  }
}
