/// A destination for rendered text: standard output, standard error, a file or an in-memory buffer.
public protocol TextOutput: AnyObject {
  func write(_ bytes: [UInt8])
  func write(_ text: String)
  /// Flushes buffered output.
  func flush()
  /// Whether the reader has closed the pipe. Further writes are discarded, so the producer should
  /// stop.
  var isClosed: Bool { get }
  /// Flushes the remaining output and closes the file, if any. No writes may follow.
  /// - Throws: if some output could not be written. A closed pipe is not an error.
  func finish() throws(EngineError)
}

extension TextOutput {
  public func finish() throws(EngineError) { flush() }
}

/// A text output that collects everything in memory.
public final class TextBuffer: TextOutput {
  public private(set) var bytes: [UInt8] = []

  public init() {}

  public func write(_ newBytes: [UInt8]) { bytes.append(contentsOf: newBytes) }

  public func write(_ text: String) { bytes.append(contentsOf: text.utf8) }

  public func flush() {}

  public var isClosed: Bool { false }

  public var text: String { String(decoding: bytes, as: UTF8.self) }

  /// Returns the buffered text and clears the buffer.
  public func take() -> String {
    defer { bytes.removeAll(keepingCapacity: true) }
    return text
  }
}
