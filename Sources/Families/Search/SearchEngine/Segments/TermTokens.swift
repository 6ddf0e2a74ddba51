/// A word of a document, by the number of its term.
struct TermToken {
  var term: UInt32
  var document: UInt32
  var position: UInt32

  init(_ term: UInt32, _ document: UInt32, _ position: Int) {
    (self.term, self.document) = (term, document)
    self.position = UInt32(truncatingIfNeeded: position)
  }
}

/// Tokens in the order in which they came. They lie in parts, as one array of millions would be
/// copied each time it grows.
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
