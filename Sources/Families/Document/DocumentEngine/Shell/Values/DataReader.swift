import JavaScript

/// Parses constant array and object literals in a script directly into BSON.
///
///     [{name: "Ann", age: 5}]  ─►  one pass, no tree  ─►  EncodedObject
///
/// It bails out at an identifier or an operator, and where JavaScript has special rules: numeric or
/// duplicate keys, `__proto__`, and non-decimal integers. The full parser then reads the text, with
/// the same result.
final class DataReader: LiteralReader {
  private unowned let shell: Shell
  private var buffer = DataScanner.Buffer()

  init(_ shell: Shell) { self.shell = shell }

  func read(_ text: UnsafeBufferPointer<UInt8>, at offset: inout Int)
    -> (any DeferredProperties)?
  {
    guard let base = text.baseAddress else { return nil }
    if let known = shell.statement.literal(at: offset, of: text) {
      offset = known.range.upperBound
      let view = shell.statement.view(known)
      return EncodedObject(
        BSONDocument(copying: view.start), shell, view.type, plainDepth: known.depth)
    }
    let isArray = text[offset] == UInt8(ascii: "[")
    var scanner = DataScanner(base, offset..<text.count, buffer)
    let isData = scanner.readContainer()
    offset = min(scanner.position, text.count)
    buffer = scanner.buffer
    defer { buffer.shrink(to: StatementReader.retainedSizeBytesMax) }
    guard isData else { return nil }
    let bytes = Array(UnsafeRawBufferPointer(start: buffer.memory, count: scanner.count))
    return EncodedObject(
      BSONDocument(trusting: bytes), shell, isArray ? .array : .document,
      plainDepth: scanner.maxDepth)
  }

  deinit { buffer.memory.deallocate() }
}
