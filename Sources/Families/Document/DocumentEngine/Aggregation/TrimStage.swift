import EngineAPI

/// Drops the fields that the rest of a pipeline does not read, before a stage copies them.
final class TrimStage: Stage {
  /// The names of the fields to keep, each NUL-terminated.
  private let names: [UInt8]
  /// A bitmap of the kept names' lengths, which rules out most other fields without a comparison.
  private let lengths: UInt64
  private let next: any Stage
  private var buffer = DocumentBuffer()

  init(keeping names: [String], _ next: any Stage) {
    self.names = names.flatMap { Array($0.utf8) + [0] }
    lengths = names.reduce(0) { $0 | 1 &<< UInt64($1.utf8.count) }
    self.next = next
  }

  func take(_ document: UnsafeRawPointer, _ metadata: DocumentMetadata) throws(EngineError) -> Bool
  {
    buffer.begin(sizeBytesMax: BSONView(.document, document).sizeBytes)
    var elements = BSONElements(document)
    while let element = elements.next() {
      guard lengths &>> UInt64(element.nameCount) & 1 == 1, keeps(element) else { continue }
      buffer.append(element.nameStart - 1, count: element.bytes.count)
    }
    return try next.take(buffer.finish(), metadata)
  }

  @inline(__always)
  private func keeps(_ element: BSONElement) -> Bool {
    var (offset, isSame) = (0, true)
    for byte in names {
      isSame = isSame && byte == element.nameStart.load(fromByteOffset: offset, as: UInt8.self)
      offset &+= 1
      guard byte == 0 else { continue }
      if isSame { return true }
      (offset, isSame) = (0, true)
    }
    return false
  }

  func finish() throws(EngineError) { try next.finish() }
}
