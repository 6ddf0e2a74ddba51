import EngineAPI

/// The contents of a compressed file or archive entry, decompressed as they are read.
public final class DecompressingInput: InputSource {
  /// The default size limit. The statement's budget also stops a reader that runs out of memory.
  public static let sizeBytesMax = 16 << 30

  private let source: any InputSource
  private let decompressor: Decompressor
  private let budget: StatementBudget
  private let makeError: (DecompressionError) -> EngineError
  private let expectedChecksum: UInt32?
  private var checksum = CRC32()
  private var buffer = [UInt8](repeating: 0, count: Codec.chunkSizeBytes)
  /// The part of `buffer` that is not decompressed yet.
  private var pending = 0..<0
  public private(set) var failure: EngineError?

  /// - Parameter checksum: the CRC-32 of the contents, if it is stored outside of the frame.
  public init(
    _ source: any InputSource, _ codec: Codec, checksum: UInt32? = nil,
    sizeBytesMax: Int = sizeBytesMax, budget: StatementBudget,
    error: @escaping (DecompressionError) -> EngineError
  ) {
    (self.source, self.budget, makeError, expectedChecksum) = (source, budget, error, checksum)
    decompressor = Decompressor(codec, sizeBytesMax: sizeBytesMax)
  }

  public var sizeBytes: Int? { nil }

  public func waitForInput(milliseconds: Int?) -> Bool { true }

  public func read(into output: UnsafeMutableRawBufferPointer) -> Int {
    guard failure == nil, !output.isEmpty else { return 0 }
    do throws(EngineError) {
      while true {
        let count = try decompress(into: output)
        try budget.checkLimits(taking: count)
        if count > 0 { return count }
        pending = 0..<buffer.withUnsafeMutableBytes { source.read(into: $0) }
        if pending.isEmpty { break }
      }
      try finish()
    } catch { failure = error }
    return 0
  }

  /// Like `readAll`, but checks the statement budget before each time the result grows.
  public func decompressAll(after prefix: [UInt8] = []) throws(EngineError) -> [UInt8] {
    var (bytes, chunk) = (prefix, [UInt8](repeating: 0, count: Codec.chunkSizeBytes))
    while case let count = chunk.withUnsafeMutableBytes({ read(into: $0) }), count > 0 {
      if bytes.count + count > bytes.capacity { try budget.checkLimits(taking: 2 * bytes.capacity) }
      bytes += chunk[..<count]
    }
    if let failure { throw failure }
    return bytes
  }

  private func decompress(into output: UnsafeMutableRawBufferPointer) throws(EngineError) -> Int {
    let result = buffer.withUnsafeBytes { bytes in
      var input = UnsafeRawBufferPointer(rebasing: bytes[pending])
      defer { pending = pending.suffix(input.count) }
      return Result { () throws(DecompressionError) in
        try decompressor.decompress(&input, into: output)
      }
    }
    let count = try result.mapError(makeError).get()
    if expectedChecksum != nil { checksum.add(ArraySlice(output[..<count])) }
    return count
  }

  private func finish() throws(EngineError) {
    if let failure = source.failure { throw failure }
    // An interrupt also ends the source early.
    try budget.checkLimits()
    do throws(DecompressionError) { try decompressor.finish() } catch { throw makeError(error) }
    if let expectedChecksum, checksum.value != expectedChecksum { throw makeError(.corrupt) }
  }
}
