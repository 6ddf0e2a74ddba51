/// A value copy of libedit's buffer: the text and the cursor position.
///
///     S E L E C T  ⏎  1
///     0 1 2 3 4 5  6  7 8      cursor: 0...count
///
/// Each editor command is a function on this value, and the editor copies the result back to
/// libedit.
///
/// Invariants:
/// 1. `0 <= cursor <= scalars.count`.
/// 2. Lines are separated by line feeds; a carriage return never occurs.
struct EditBuffer: Equatable, Sendable {
  /// The text as code points, which are libedit's unit of position.
  private(set) var scalars: [Unicode.Scalar]
  /// The cursor position, in code points.
  var cursor: Int

  init(scalars: [Unicode.Scalar] = [], cursor: Int = 0) {
    precondition((0...scalars.count).contains(cursor), "the cursor is inside the text")
    self.scalars = scalars
    self.cursor = cursor
  }

  /// Creates a buffer with the cursor at the end of `text`.
  init(_ text: String) {
    scalars = Array(text.unicodeScalars)
    cursor = scalars.count
  }

  var text: String { Self.string(scalars[...]) }
  var isAtEnd: Bool { cursor == scalars.count }
  var isBlank: Bool { scalars.allSatisfy(\.properties.isWhitespace) }

  /// The cursor's offset in UTF-8 bytes.
  var cursorUTF8: Int { Self.utf8Count(scalars[..<cursor]) }

  /// The index of the first code point of the cursor's line.
  var lineStart: Int { lineStart(of: cursor) }
  /// The index of the line feed that ends the cursor's line, or the end of the text.
  var lineEnd: Int { lineEnd(of: cursor) }

  func lineStart(of index: Int) -> Int {
    scalars[..<index].lastIndex(of: "\n").map { $0 + 1 } ?? 0
  }

  func lineEnd(of index: Int) -> Int { scalars[index...].firstIndex(of: "\n") ?? scalars.count }

  mutating func insert(_ text: String) {
    let added = Array(text.unicodeScalars)
    scalars.insert(contentsOf: added, at: cursor)
    cursor += added.count
  }

  /// Removes a range, and keeps the cursor at the same point in the remaining text.
  /// - Returns: the removed text.
  @discardableResult
  mutating func remove(_ range: Range<Int>) -> [Unicode.Scalar] {
    let removed = Array(scalars[range])
    scalars.removeSubrange(range)
    if cursor >= range.upperBound {
      cursor -= range.count
    } else {
      cursor = min(cursor, range.lowerBound)
    }
    return removed
  }

  /// Replaces a range of UTF-8 offsets, and moves the cursor to the end of the new text.
  mutating func replace(utf8 range: Range<Int>, with text: String) {
    let start = scalarIndex(ofUTF8: range.lowerBound)
    let end = max(start, scalarIndex(ofUTF8: range.upperBound))
    remove(start..<end)
    cursor = start
    insert(text)
  }

  /// The index of the first code point at or after a UTF-8 offset.
  func scalarIndex(ofUTF8 offset: Int) -> Int {
    var passed = 0
    for (index, scalar) in scalars.enumerated() {
      if passed >= offset { return index }
      passed += UTF8.width(scalar)
    }
    return scalars.count
  }

  static func string(_ scalars: ArraySlice<Unicode.Scalar>) -> String {
    var view = String.UnicodeScalarView()
    view.append(contentsOf: scalars)
    return String(view)
  }

  static func utf8Count(_ scalars: ArraySlice<Unicode.Scalar>) -> Int {
    scalars.reduce(0) { $0 + UTF8.width($1) }
  }
}
