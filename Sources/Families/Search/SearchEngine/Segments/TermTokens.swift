/// One occurrence of a term: its term number, document and position.
struct TermToken {
  var term: UInt32
  var document: UInt32
  var position: UInt32

  init(_ term: UInt32, _ document: UInt32, _ position: Int) {
    (self.term, self.document) = (term, document)
    self.position = UInt32(truncatingIfNeeded: position)
  }
}

/// Tokens in insertion order. They are stored in chunks, because a single array of millions would
/// be copied each time it grows.
struct TermTokens {
  private static let partCountMax = 1 << 14

  private var full: [[TermToken]] = []
  private var last: [TermToken] = []

  var parts: [[TermToken]] { full + [last] }
  var count: Int { full.count * Self.partCountMax + last.count }

  mutating func append(_ token: TermToken) {
    if last.count == Self.partCountMax {
      full.append(last)
      last = []
      last.reserveCapacity(Self.partCountMax)
    }
    last.append(token)
  }
}
