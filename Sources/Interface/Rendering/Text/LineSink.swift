import EngineAPI

/// An output buffer that batches many small appends into a few large writes.
struct LineSink {
  /// The buffer size that triggers a flush.
  static let flushThresholdBytes = 16 << 10

  private(set) var bytes: [UInt8] = []
  private let output: any TextOutput
  private let interrupt: InterruptFlag

  init(_ output: any TextOutput, interrupt: InterruptFlag) {
    self.output = output
    self.interrupt = interrupt
  }

  /// Whether the output was closed or the user interrupted. Callers should stop writing.
  var isClosed: Bool { interrupt.isSet || output.isClosed }

  /// Reserves enough capacity for a short result.
  mutating func reserve() { bytes.reserveCapacity(512) }

  mutating func append(_ byte: UInt8) { bytes.append(byte) }

  mutating func append(_ text: String) { bytes.append(contentsOf: text.utf8) }

  mutating func append(_ slice: ArraySlice<UInt8>) { bytes.append(contentsOf: slice) }

  /// Lets a closure append directly to the buffer.
  mutating func append<Result, Fault: Error>(
    _ write: (inout [UInt8]) throws(Fault) -> Result
  ) throws(Fault) -> Result {
    try write(&bytes)
  }

  /// Ends the line, and flushes the buffer if it is full.
  mutating func endLine() {
    bytes.append(0x0A)
    if bytes.count >= Self.flushThresholdBytes { flush() }
  }

  mutating func line(_ text: String) {
    append(text)
    endLine()
  }

  /// Flushes the buffer.
  mutating func flush() {
    if bytes.isEmpty { return }
    output.write(bytes)
    bytes.removeAll(keepingCapacity: true)
  }
}
