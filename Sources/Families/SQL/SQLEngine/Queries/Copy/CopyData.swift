import EngineAPI

/// The lines that follow `COPY … FROM STDIN`. They can be as large as the table, so they are read
/// from the statement's text without a copy.
enum CopyData {
  /// Valid only until ``SQLSession/start(_:_:)`` returns.
  case borrowed(UnsafeBufferPointer<UInt8>)
  case owned([UInt8])

  static func borrowing(_ text: Span<UInt8>) -> CopyData {
    text.withUnsafeBufferPointer { .borrowed($0) }
  }

  /// An owned copy of the lines, which outlives the statement text.
  var copied: CopyData {
    if case .borrowed(let bytes) = self { .owned(Array(bytes)) } else { self }
  }

  func withBytes<Value>(_ body: (UnsafeBufferPointer<UInt8>) -> Value) -> Value {
    switch self {
    case .borrowed(let bytes): body(bytes)
    case .owned(let bytes): bytes.withUnsafeBufferPointer(body)
    }
  }

  /// The lines in UTF-8.
  func decoded(from encoding: ClientEncoding) throws(EngineError) -> CopyData {
    switch self {
    case .borrowed(let bytes): .owned(try encoding.decoded(bytes.span))
    case .owned(let bytes): .owned(try encoding.decoded(bytes.span))
    }
  }
}
