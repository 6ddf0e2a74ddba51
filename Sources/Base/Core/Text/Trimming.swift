extension BidirectionalCollection {
  /// Removes the elements that pass a test from the end.
  public func trimmingSuffix(while isTrimmed: (Element) -> Bool) -> SubSequence {
    self[..<(lastIndex { !isTrimmed($0) }.map { index(after: $0) } ?? startIndex)]
  }

  /// Removes the elements that pass a test from both ends.
  public func trimming(while isTrimmed: (Element) -> Bool) -> SubSequence {
    drop(while: isTrimmed).trimmingSuffix(while: isTrimmed)
  }
}

extension StringProtocol {
  /// The text without leading and trailing whitespace.
  public var trimmed: String { String(Substring(self).trimming(while: \.isWhitespace)) }
}

extension String {
  /// The text with a prefix replaced, or unchanged if it lacks that prefix.
  public func replacingPrefix(_ prefix: String, with other: String) -> String {
    hasPrefix(prefix) ? other + dropFirst(prefix.count) : self
  }
}
