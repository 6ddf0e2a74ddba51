/// A string that is compared by its bytes, as most databases compare names and keys.
///
/// Swift's `String` treats canonically equivalent texts as equal, such as "é" with and without a
/// combining accent.
public struct ExactText: Hashable, Comparable, Sendable {
  public let text: String

  public init(_ text: String) { self.text = text }

  public static func == (a: ExactText, b: ExactText) -> Bool { a.compare(b) == 0 }

  public static func < (a: ExactText, b: ExactText) -> Bool { a.compare(b) < 0 }

  public func hash(into hasher: inout Hasher) { hasher.combine(text) }

  /// Compares bytewise. Returns a negative number, zero or a positive number.
  public func compare(_ other: ExactText) -> Int {
    var (first, second) = (text, other.text)
    return first.withUTF8 { a in
      second.withUTF8 { b in
        var index = 0
        while index < a.count, index < b.count, a[index] == b[index] { index += 1 }
        return index < a.count && index < b.count
          ? Int(a[index]) - Int(b[index]) : a.count - b.count
      }
    }
  }
}
