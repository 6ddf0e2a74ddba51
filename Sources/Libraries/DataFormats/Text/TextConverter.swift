import CICU

/// Converts a text from one encoding to another, piece by piece. Every conversion in Loupe is this
/// one call of ICU, which stops at the first bytes that it cannot convert, and replaces nothing.
public final class TextConverter {
  /// The bytes, in the source's encoding, that are invalid or have no equivalent in the target.
  public struct Failure: Error {
    public let bytes: [UInt8]
  }

  private let source: OpaquePointer?
  private let target: OpaquePointer?
  /// ICU converts through UTF-16, and keeps its position in that buffer between calls.
  private let pivot = UnsafeMutableBufferPointer<UInt16>.allocate(capacity: 512)
  private var pivotSource: UnsafeMutablePointer<UInt16>?
  private var pivotTarget: UnsafeMutablePointer<UInt16>?

  public init(from source: TextEncoding, to target: TextEncoding = .utf8) {
    assert(source == .utf8 || target == .utf8, "a failure of the target is reported in UTF-8")
    self.source = icu_open(source.converterName)
    self.target = icu_open(target.converterName)
    pivotSource = pivot.baseAddress
    pivotTarget = pivot.baseAddress
  }

  deinit {
    icu_close(source)
    icu_close(target)
    pivot.deallocate()
  }

  /// Converts a whole text.
  public func converted(_ text: Span<UInt8>) throws(Failure) -> [UInt8] {
    var output: [UInt8] = []
    output.reserveCapacity(text.count + text.count / 8)
    try convert(text, isAtEnd: true, into: &output)
    return output
  }

  /// Appends the next piece, which may end inside a character. After a failure, `output` has the
  /// text before it.
  func convert(_ piece: Span<UInt8>, isAtEnd: Bool, into output: inout [UInt8]) throws(Failure) {
    let status = piece.withUnsafeBytes { input in
      withUnsafeTemporaryAllocation(of: CChar.self, capacity: 1024) { buffer in
        // ICU refuses a null pointer, even to an empty text.
        let first = input.baseAddress?.assumingMemoryBound(to: CChar.self)
        var next = first ?? UnsafePointer(buffer.baseAddress)
        let end = next?.advanced(by: input.count)
        while true {
          var written = buffer.baseAddress
          let status = icu_convert(
            target, source, &written, buffer.baseAddress?.advanced(by: buffer.count), &next, end,
            pivot.baseAddress, &pivotSource, &pivotTarget,
            pivot.baseAddress?.advanced(by: pivot.count), isAtEnd)
          let count = Int(bitPattern: written) - Int(bitPattern: buffer.baseAddress)
          output.append(contentsOf: UnsafeRawBufferPointer(start: buffer.baseAddress, count: count))
          if status != U_BUFFER_OVERFLOW_ERROR { return status }
        }
      }
    }
    guard status.rawValue > 0 else { return }
    let failure = Failure(bytes: invalidBytes())
    // The text before the failure may still be in the pivot.
    if piece.count > 0 { try? convert(Span(), isAtEnd: false, into: &output) }
    throw failure
  }

  private func invalidBytes() -> [UInt8] {
    var units = [UInt16](repeating: 0, count: 32)
    let unitCount = Int(icu_invalid_units(target, &units, 32))
    if unitCount > 0 { return Array(String(decoding: units[..<unitCount], as: UTF16.self).utf8) }
    var bytes = [CChar](repeating: 0, count: 32)
    let count = Int(icu_invalid_bytes(source, &bytes, 32))
    return bytes[..<count].map { UInt8(truncatingIfNeeded: $0) }
  }
}
