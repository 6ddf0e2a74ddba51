/// A readable byte stream, such as standard input, a file or an in-memory buffer.
public protocol InputSource: AnyObject {
  /// Reads the available bytes, blocking until there is at least one.
  /// - Returns: the number of bytes read; 0 at end of input or after an error.
  func read(into buffer: UnsafeMutableRawBufferPointer) -> Int
  /// Blocks until input is available.
  /// - Parameter milliseconds: the timeout; 0 polls, and nil waits indefinitely.
  /// - Returns: false on timeout.
  func waitForInput(milliseconds: Int?) -> Bool
  /// The total size of the input, or nil if unknown.
  var sizeBytes: Int? { get }
  /// The error that ended the input early, if any.
  var failure: EngineError? { get }
}

extension InputSource {
  public var failure: EngineError? { nil }

  /// Reads to the end of the input and returns the bytes, appended to `beginning`.
  public func readAll(after beginning: [UInt8] = []) throws(EngineError) -> [UInt8] {
    var bytes = beginning
    // Reserve one extra byte so that the caller can append a final newline.
    if let sizeBytes { bytes.reserveCapacity(beginning.count + sizeBytes + 1) }
    var piece = [UInt8](repeating: 0, count: 1 << 16)
    while true {
      let count = piece.withUnsafeMutableBytes { read(into: $0) }
      guard count > 0 else { break }
      bytes += piece[..<count]
    }
    if let failure { throw failure }
    return bytes
  }
}

/// An in-memory input source, used for `-c` arguments and tests.
public final class MemoryInput: InputSource {
  private var remaining: ArraySlice<UInt8>
  public let sizeBytes: Int?

  public init(_ bytes: [UInt8]) {
    remaining = bytes[...]
    sizeBytes = bytes.count
  }

  public convenience init(_ text: String) { self.init(Array(text.utf8)) }

  public func read(into buffer: UnsafeMutableRawBufferPointer) -> Int {
    let taken = remaining.prefix(buffer.count)
    buffer.copyBytes(from: taken)
    remaining = remaining.dropFirst(taken.count)
    return taken.count
  }

  public func waitForInput(milliseconds: Int?) -> Bool { true }
}
