import EngineAPI

/// The keys from `start` up to, but not including, `end`.
package struct KeySpan: Equatable, Sendable {
  package static let all = KeySpan(start: [], end: nil)

  package var start: [UInt8]
  /// Nil if the span has no upper bound.
  package var end: [UInt8]?

  package init(start: [UInt8], end: [UInt8]?) { (self.start, self.end) = (start, end) }
  package init(key: [UInt8]) { self.init(start: key, end: key + [0]) }
  package init(prefix: [UInt8]) {
    self.init(start: prefix, end: ByteSearch.upperBound(ofPrefix: prefix))
  }

  /// Compares bytewise. Nil comes after every key.
  static func precedes(_ key: [UInt8]?, _ other: [UInt8]?) -> Bool {
    guard let key, let other else { return key != nil }
    let count = min(key.count, other.count)
    var index = 0
    while index < count, key[index] == other[index] { index += 1 }
    return index < count ? key[index] < other[index] : key.count < other.count
  }

  var isEmpty: Bool { !Self.precedes(start, end) }

  func contains(_ other: KeySpan) -> Bool {
    !Self.precedes(other.start, start) && !Self.precedes(end, other.end)
  }

  func intersection(_ other: KeySpan) -> KeySpan? {
    let common = KeySpan(
      start: Self.precedes(start, other.start) ? other.start : start,
      end: Self.precedes(end, other.end) ? end : other.end)
    return common.isEmpty ? nil : common
  }

  /// The elements in this span, of a list that is sorted by key.
  func indexes<Element>(in sorted: [Element], key: (Element) -> [UInt8]) -> Range<Int> {
    let first = sorted.partitionPoint { Self.precedes(key($0), start) }
    return first..<max(first, sorted.partitionPoint { Self.precedes(key($0), end) })
  }

  /// The spans that overlap this one, of a list of disjoint spans in ascending order.
  func overlapping<Element>(in sorted: [Element], span: (Element) -> KeySpan) -> Range<Int> {
    let first = sorted.partitionPoint { !Self.precedes(start, span($0).end) }
    return first..<max(first, sorted.partitionPoint { Self.precedes(span($0).start, end) })
  }
}

/// A set of keys, as ascending spans that neither overlap nor touch.
package struct KeySpanSet: Equatable, Sendable {
  private(set) var spans: [KeySpan] = []

  package init(_ spans: [KeySpan] = []) {
    for span in spans.sorted(by: { KeySpan.precedes($0.start, $1.start) }) { insert(span) }
  }

  var isEmpty: Bool { spans.isEmpty }

  package mutating func insert(_ span: KeySpan) {
    guard !span.isEmpty else { return }
    guard let last = spans.last, !KeySpan.precedes(last.end, span.start) else {
      return spans.append(span)
    }
    let first = spans.partitionPoint { KeySpan.precedes($0.end, span.start) }
    let end = spans.partitionPoint { !KeySpan.precedes(span.end, $0.start) }
    var merged = span
    if first < end {
      if KeySpan.precedes(spans[first].start, span.start) { merged.start = spans[first].start }
      if KeySpan.precedes(span.end, spans[end - 1].end) { merged.end = spans[end - 1].end }
    }
    spans.replaceSubrange(first..<end, with: [merged])
  }

  mutating func formUnion(_ other: KeySpanSet) {
    if isEmpty { self = other } else { for span in other.spans { insert(span) } }
  }

  package func covers(_ span: KeySpan) -> Bool {
    span.isEmpty || spans[span.overlapping(in: spans) { $0 }].first?.contains(span) == true
  }

  func overlaps(_ other: KeySpanSet) -> Bool {
    guard spans.count <= other.spans.count else { return other.overlaps(self) }
    return spans.contains { span in !span.overlapping(in: other.spans) { $0 }.isEmpty }
  }

  func clipped(to bounds: KeySpan) -> KeySpanSet {
    guard bounds != .all else { return self }
    var part = KeySpanSet()
    part.spans = spans[bounds.overlapping(in: spans) { $0 }].compactMap(bounds.intersection)
    return part
  }
}
