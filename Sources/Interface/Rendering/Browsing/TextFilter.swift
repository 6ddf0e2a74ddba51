import EngineAPI

/// A text to search for, ignoring the case of ASCII letters.
public struct TextFilter {
  /// The bytes that an excerpt keeps before and after the part that it is for.
  private static let contextSizeBytes: (before: Int, after: Int) = (8, 40)

  private let wanted: [UInt8]

  public init(_ text: String) { wanted = text.utf8.map(Self.folded) }

  private static func folded(_ byte: UInt8) -> UInt8 { byte &- 0x41 < 26 ? byte | 0x20 : byte }

  /// The first match, as offsets from the start of the slice.
  func range(in text: ArraySlice<UInt8>) -> Range<Int>? {
    guard let first = wanted.first else { return 0..<0 }
    guard text.count >= wanted.count else { return nil }
    return text.withUnsafeBufferPointer { bytes -> Range<Int>? in
      for start in 0...bytes.count - wanted.count where Self.folded(bytes[start]) == first {
        if wanted.indices.allSatisfy({ Self.folded(bytes[start + $0]) == wanted[$0] }) {
          return start..<start + wanted.count
        }
      }
      return nil
    }
  }

  func matches(_ text: String) -> Bool { range(in: ArraySlice(text.utf8)) != nil }

  /// A text with its first match highlighted; nil if it has none.
  /// - Parameter columns: if the match ends beyond this width, the text starts just before it.
  func highlighting(_ bytes: ArraySlice<UInt8>, columns: Int) -> FigureText? {
    guard !wanted.isEmpty, let range = range(in: bytes) else { return nil }
    let (start, end) = (bytes.startIndex + range.lowerBound, bytes.startIndex + range.upperBound)
    var first: Int = bytes.startIndex
    if range.upperBound >= columns, range.lowerBound > Self.contextSizeBytes.before + 1 {
      first = start - Self.contextSizeBytes.before
    }
    var last: Int = min(bytes.endIndex, end + Self.contextSizeBytes.after + 4 * columns)
    while first < start, UTF8.isContinuation(bytes[first]) { first += 1 }
    while last < bytes.endIndex, UTF8.isContinuation(bytes[last]) { last += 1 }
    var text = FigureText(first > bytes.startIndex ? "…" : "", .dim)
    text.append(VisibleText.line(bytes[first..<start]))
    text.append(VisibleText.line(bytes[start..<end]), .accent)
    text.append(VisibleText.line(bytes[end..<last]))
    text.append(last < bytes.endIndex ? "…" : "", .dim)
    return text
  }

  /// The first field of a row's whole value that matches, cut to the text around the match.
  public func excerpt(ofWhole row: ItemList.Row) -> FigureText? {
    guard let whole = row.whole else { return nil }
    for field in whole.fields() {
      if let text = highlighting(ArraySlice(field.value.utf8), columns: 0) {
        return field.name.isEmpty ? text : "\(field.name + ":", .dim) \(text)"
      }
      if whole.searchesNames, let text = highlighting(ArraySlice(field.text.utf8), columns: 0) {
        return text
      }
    }
    return nil
  }
}
