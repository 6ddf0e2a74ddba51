/// The beginning of the statement that was started last, in memory that a signal handler can read
/// without allocating. If the process dies, the program prints it.
public final class StatementCopy {
  /// Longer statements are truncated to this size.
  public static let sizeBytesMax = 400

  private let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: sizeBytesMax, alignment: 1)
  private var count = 0

  deinit { buffer.deallocate() }

  public var bytes: UnsafeRawBufferPointer { UnsafeRawBufferPointer(rebasing: buffer[..<count]) }

  /// Copies a statement that is text.
  public func set(_ statement: Span<UInt8>) {
    count = 0
    statement.withUnsafeBytes { append($0) }
  }

  /// Copies a statement that is split into words, with a space after each.
  public func set(words: [[UInt8]]) {
    count = 0
    for word in words {
      word.withUnsafeBytes { append($0) }
      guard count < Self.sizeBytesMax else { return }
      buffer[count] = UInt8(ascii: " ")
      count += 1
    }
  }

  private func append(_ part: UnsafeRawBufferPointer) {
    guard let source = part.baseAddress, let start = buffer.baseAddress else { return }
    let size = min(part.count, Self.sizeBytesMax - count)
    (start + count).copyMemory(from: source, byteCount: size)
    count += size
  }
}
