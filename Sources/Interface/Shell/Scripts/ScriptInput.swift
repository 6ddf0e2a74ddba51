import DataFormats
import EngineAPI

/// The text of a script. A byte order mark is honored, and a file whose lines end in CR alone, as
/// on classic Mac OS, gets line feeds. Other bytes are unchanged, because kv's values are bytes.
final class ScriptInput: InputSource {
  private static let encodingOption = "\\run FILE encoding=NAME"

  private let source: DecodedInput
  /// Nil before the first read.
  private var hasOnlyReturns: Bool?

  init(_ source: any InputSource) { self.source = source as? DecodedInput ?? DecodedInput(source) }

  var isConverted: Bool { source.isConverting }

  var sizeBytes: Int? { source.sizeBytes }

  var failure: EngineError? { source.failure?.suggesting(encodingOption: Self.encodingOption) }

  func waitForInput(milliseconds: Int?) -> Bool { source.waitForInput(milliseconds: milliseconds) }

  func read(into buffer: UnsafeMutableRawBufferPointer) -> Int {
    let count = source.read(into: buffer)
    if hasOnlyReturns == nil {
      let first = buffer[..<count]
      hasOnlyReturns = sizeBytes != nil && !first.contains(0x0A) && first.contains(0x0D)
    }
    guard hasOnlyReturns == true else { return count }
    for offset in 0..<count where buffer[offset] == 0x0D { buffer[offset] = 0x0A }
    return count
  }

  /// - Throws: `encoding` unless a statement or command is UTF-8.
  static func requireUTF8(_ text: Span<UInt8>) throws(EngineError) {
    do { _ = try UTF8Span(validating: text) } catch {
      let (bytes, invalid) = (text.withUnsafeBufferPointer { Array($0) }, error.byteOffsets)
      let start = bytes[..<invalid.lowerBound].lastIndex(of: 0x0A).map { $0 + 1 } ?? 0
      var error = EngineError.invalidText(
        Array(bytes[invalid]), after: Array(bytes[start..<invalid.lowerBound]), in: "the line",
        as: .utf8)
      error.span = SourceSpan(invalid)
      throw error.suggesting(encodingOption: encodingOption)
    }
  }
}
