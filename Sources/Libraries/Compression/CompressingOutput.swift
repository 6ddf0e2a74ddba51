import EngineAPI

/// Compresses everything that is written to it. The output is complete only after ``finish()``.
public final class CompressingOutput: TextOutput {
  private let output: any TextOutput
  /// The active compressor; nil after ``finish()``.
  private var compressor: Compressor?
  private var pending: [UInt8] = []

  public init(_ output: any TextOutput, _ codec: Codec) {
    self.output = output
    compressor = Compressor(codec)
  }

  public var isClosed: Bool { output.isClosed }

  public func write(_ text: String) { write(Array(text.utf8)) }

  public func write(_ bytes: [UInt8]) {
    pending += bytes
    if pending.count >= Codec.chunkSizeBytes { compress(isLast: false) }
  }

  public func flush() { output.flush() }

  public func finish() throws(EngineError) {
    compress(isLast: true)
    compressor = nil
    try output.finish()
  }

  private func compress(isLast: Bool) {
    guard let compressor else { return }
    output.write(pending.withUnsafeBytes { compressor.compress($0, isLast: isLast) })
    pending.removeAll(keepingCapacity: true)
  }
}
