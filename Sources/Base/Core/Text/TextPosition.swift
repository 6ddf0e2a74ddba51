/// A line and column position in a text.
public struct TextPosition: Equatable, Sendable {
  /// The one-based line number.
  public var line: Int
  /// The zero-based column, in Unicode scalars.
  public var column: Int

  /// Converts a byte offset to a line and column.
  /// - Complexity: linear in the offset.
  public init(of offset: Int, in text: [UInt8]) {
    line = 1
    column = 0
    for byte in text.prefix(offset) {
      if byte == 0x0A {
        line += 1
        column = 0
      } else if byte & 0xC0 != 0x80 {
        column += 1
      }
    }
  }
}
