import EngineAPI

/// The on-disk format of terms and their postings.
///
///     quick     3 "ck"                      shares three bytes with the previous term
///               2                           posting count
///                 5·2+1                     document delta 5, frequency 1
///                 2·2   3                   document delta 2, frequency 3
///                       position, delta, delta
///
/// **Source:** Lucene's `.tis` and `.frq` files, where the lowest bit also marks a frequency of 1.
extension TermIndex {
  func append(to output: inout [UInt8]) {
    output.append(count: count)
    output.append(flag: hasPositions)
    output.append(count: documents.count)
    output.append(count: positions.count)
    var last: ArraySlice<UInt8> = []
    for number in 0..<count {
      let term = self[number]
      let shared = zip(last, term).prefix { $0 == $1 }.count
      output.append(count: shared)
      output.append(sized: Array(term.dropFirst(shared)))
      last = term
      let postings = postings(of: number)
      output.append(count: postings.count)
      let positionCount =
        hasPositions ? positionStarts[postings.upperBound] - positionStarts[postings.lowerBound] : 0
      output.append(atMost: 10 * postings.count + 5 * Int(positionCount)) { put(postings, &$0) }
    }
  }

  private func put(_ postings: Range<Int>, _ output: inout ByteWriter) {
    var next: UInt32 = 0
    for posting in postings {
      let distance = UInt64(documents[posting] &- next)
      next = documents[posting] &+ 1
      guard hasPositions else {
        output.put(varint: distance)
        continue
      }
      let range = Int(positionStarts[posting])..<Int(positionStarts[posting + 1])
      output.put(varint: distance << 1 | (range.count == 1 ? 1 : 0))
      if range.count != 1 { output.put(varint: UInt64(range.count)) }
      var lastPosition: UInt32 = 0
      for index in range {
        output.put(signed: Int64(positions[index]) - Int64(lastPosition))
        lastPosition = positions[index]
      }
    }
  }

  /// - Parameter documentCount: the number of documents in the segment.
  init(_ reader: inout RecordReader, documentCount: Int) throws(RecordError) {
    let count = try reader.count()
    let hasPositions = try reader.flag()
    var parts = Parts()
    parts.documents.reserveCapacity(try reader.count())
    parts.positions.reserveCapacity(try reader.count())
    if hasPositions { parts.positionStarts.reserveCapacity(parts.documents.capacity + 1) }
    parts.starts.reserveCapacity(count + 1)
    var term: [UInt8] = []
    for _ in 0..<count {
      let shared = try reader.count(upTo: term.count)
      term.removeLast(term.count - shared)
      term += try reader.sized()
      parts.bytes += term
      parts.starts.append(UInt32(truncatingIfNeeded: parts.bytes.count))
      try Self.read(&reader, into: &parts, documentCount, hasPositions)
    }
    if hasPositions { parts.positionStarts.append(UInt32(parts.positions.count)) }
    self.init(parts)
  }

  private static func read(
    _ reader: inout RecordReader, into parts: inout Parts, _ documentCount: Int,
    _ hasPositions: Bool
  ) throws(RecordError) {
    var next: UInt64 = 0
    for _ in 0..<(try reader.count()) {
      let number = try reader.varint()
      next &+= hasPositions ? number >> 1 : number
      guard next < UInt64(documentCount) else {
        throw reader.makeError("no document has this number")
      }
      parts.documents.append(UInt32(next))
      next += 1
      guard hasPositions else { continue }
      parts.positionStarts.append(UInt32(truncatingIfNeeded: parts.positions.count))
      var position: Int64 = 0
      for _ in 0..<(number & 1 == 1 ? 1 : try reader.count()) {
        position &+= try reader.signed()
        parts.positions.append(UInt32(truncatingIfNeeded: position))
      }
    }
    parts.postingStarts.append(UInt32(truncatingIfNeeded: parts.documents.count))
  }
}
