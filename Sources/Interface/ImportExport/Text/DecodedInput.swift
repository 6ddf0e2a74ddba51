import EngineAPI

/// Transcodes a source to UTF-8, from the encoding given by the caller or by a byte order mark.
///
/// | first bytes | handling |
/// | --- | --- |
/// | `EF BB BF` | UTF-8: the mark is stripped |
/// | `FF FE` or `FE FF` | UTF-16: decoded |
/// | `FF FE 00 00` or `00 00 FE FF` | UTF-32: rejected |
/// | a zero among the first two | UTF-16 without a mark, or binary: rejected unless specified |
/// | in a file: CR but no LF | CR line endings: each becomes LF |
///
/// Other input passes through unchanged, because each family interprets its own bytes and `kv` keys
/// may be binary.
///
/// **Source:** The Unicode Standard, 23.8 "Specials", on U+FEFF.
public final class DecodedInput: InputSource {
  private enum Encoding {
    case unknown, bytes, windows
    /// Lines end in CR alone, as on classic Mac OS.
    case carriageReturns
    case utf16(isBigEndian: Bool)
    case refused
  }

  /// The size of the longest byte order mark.
  private static let markSizeMax = 4
  private static let chunkSizeBytes = 64 << 10

  private let source: any InputSource
  /// The encoding that the caller specified; nil to detect it from the first bytes.
  private let specifiedEncoding: TextEncoding?
  private var encoding = Encoding.unknown
  private var refusal: EngineError?
  /// Bytes that have been read but not decoded yet.
  private var raw: [UInt8] = []
  /// Decoded bytes that the caller has not consumed yet.
  private var decoded: ArraySlice<UInt8> = []

  /// - Parameter encoding: the source's encoding, if known. A leading byte order mark is stripped.
  public init(_ source: any InputSource, as encoding: TextEncoding? = nil) {
    self.source = source
    specifiedEncoding = encoding
  }

  public var sizeBytes: Int? { source.sizeBytes }

  public var failure: EngineError? { refusal ?? source.failure }

  public func waitForInput(milliseconds: Int?) -> Bool {
    !decoded.isEmpty || source.waitForInput(milliseconds: milliseconds)
  }

  public func read(into buffer: UnsafeMutableRawBufferPointer) -> Int {
    if case .unknown = encoding, let specifiedEncoding {
      begin(specifiedEncoding)
    } else if case .unknown = encoding {
      // Fast path: most input has no byte order mark, so read directly into the caller's buffer.
      let count = source.read(into: buffer)
      if count == 0 { return 0 }
      if ![0xEF, 0xFE, 0xFF, 0].contains(buffer[0]), count == 1 || buffer[1] != 0 {
        let first = buffer[..<count]
        let hasOldLines = sizeBytes != nil && first.contains(0x0D) && !first.contains(0x0A)
        encoding = hasOldLines ? .carriageReturns : .bytes
        if hasOldLines { Self.convertCarriageReturns(in: buffer, count) }
        return count
      }
      raw = Array(buffer[..<count])
      readMark()
    }
    if !decoded.isEmpty { return take(into: buffer) }
    switch encoding {
    case .utf16(let isBigEndian):
      while decoded.isEmpty, refusal == nil {
        if readMore() {
          decode(isBigEndian)
        } else if raw.isEmpty {
          return 0
        } else {
          refuse("in UTF-16 and ends in the middle of a character")
        }
      }
      return take(into: buffer)
    case .windows:
      guard readMore() else { return 0 }
      decodeWindows()
      return take(into: buffer)
    case .refused: return 0
    case .carriageReturns:
      let count = source.read(into: buffer)
      Self.convertCarriageReturns(in: buffer, count)
      return count
    case .bytes, .unknown: return source.read(into: buffer)
    }
  }

  private static func convertCarriageReturns(in buffer: UnsafeMutableRawBufferPointer, _ count: Int)
  {
    for offset in 0..<count where buffer[offset] == 0x0D { buffer[offset] = 0x0A }
  }

  private func take(into buffer: UnsafeMutableRawBufferPointer) -> Int {
    let taken = decoded.prefix(buffer.count)
    buffer.copyBytes(from: taken)
    decoded = decoded.dropFirst(taken.count)
    return taken.count
  }

  /// Appends another chunk from the source to `raw`.
  /// - Returns: false at the end of the input.
  private func readMore() -> Bool {
    let piece = [UInt8](unsafeUninitializedCapacity: Self.chunkSizeBytes) { buffer, count in
      count = source.read(into: UnsafeMutableRawBufferPointer(buffer))
    }
    raw.append(contentsOf: piece)
    return !piece.isEmpty
  }

  /// Starts decoding in a known encoding.
  private func begin(_ given: TextEncoding) {
    while raw.count < Self.markSizeMax, readMore() {}
    switch given {
    case .utf8: pass(raw.starts(with: [0xEF, 0xBB, 0xBF]) ? raw.dropFirst(3) : raw[...])
    case .utf16LittleEndian, .utf16BigEndian:
      let isBigEndian = given == .utf16BigEndian
      encoding = .utf16(isBigEndian: isBigEndian)
      if raw.starts(with: isBigEndian ? [0xFE, 0xFF] : [0xFF, 0xFE]) { raw.removeFirst(2) }
      decode(isBigEndian)
    case .windows1252:
      encoding = .windows
      decodeWindows()
    }
  }

  private func decodeWindows() {
    var text: [UInt8] = []
    text.reserveCapacity(raw.count + raw.count / 8)
    for byte in raw { TextEncoding.append(windows: byte, to: &text) }
    raw.removeAll(keepingCapacity: true)
    decoded = text[...]
  }

  /// Reads only as far as needed to detect a byte order mark, so that interactive input does not
  /// block.
  private func readMark() {
    while raw.count < Self.markSizeMax, mayBeMark, readMore() {}
    switch (raw.first, raw.dropFirst().first) {
    case (0xEF, 0xBB) where raw.dropFirst(2).first == 0xBF: pass(raw.dropFirst(3))
    case (0xFF, 0xFE) where raw[2...].starts(with: [0, 0]): refuse("in UTF-32")
    case (0xFF, 0xFE), (0xFE, 0xFF):
      let isBigEndian = raw[0] == 0xFE
      encoding = .utf16(isBigEndian: isBigEndian)
      raw.removeFirst(2)
      decode(isBigEndian)
    case (0, 0): refuse("in UTF-32, or is binary data")
    case (0, _?), (_?, 0): refuse("in UTF-16 without a byte order mark, or is binary data")
    default: pass(raw[...])
    }
  }

  private var mayBeMark: Bool {
    let marks: [[UInt8]] = [
      [0xEF, 0xBB, 0xBF], [0xFF, 0xFE, 0, 0], [0xFE, 0xFF], [0, 0, 0xFE, 0xFF],
    ]
    return marks.contains { $0.count > raw.count && $0.starts(with: raw) }
  }

  private func pass(_ bytes: ArraySlice<UInt8>) {
    encoding = .bytes
    decoded = bytes
    raw = []
  }

  private func refuse(_ what: String) {
    encoding = .refused
    refusal = EngineError(
      "encoding", .usage, "the text is \(what); save it as UTF-8",
      hint: "Convert the file with iconv -f UTF-16LE -t UTF-8.")
  }

  /// Decodes all complete UTF-16 characters in `raw`.
  private func decode(_ isBigEndian: Bool) {
    var text: [UInt8] = []
    var offset = 0
    func unit(at offset: Int) -> UInt16 {
      let (first, second) = (UInt16(raw[offset]), UInt16(raw[offset + 1]))
      return isBigEndian ? first << 8 | second : second << 8 | first
    }
    while offset + 1 < raw.count {
      let unit0 = unit(at: offset)
      var size = 2
      var value = UInt32(unit0)
      if unit0 & 0xFC00 == 0xD800 {
        guard offset + 3 < raw.count else { break }
        value = 0x1_0000 + (value & 0x3FF) << 10 + UInt32(unit(at: offset + 2) & 0x3FF)
        size = unit(at: offset + 2) & 0xFC00 == 0xDC00 ? 4 : 0
      }
      guard size > 0, let scalar = Unicode.Scalar(value) else {
        refuse("invalid UTF-16")
        break
      }
      text.append(contentsOf: UTF8.encode(scalar) ?? UTF8.encodedReplacementCharacter)
      offset += size
    }
    raw.removeFirst(offset)
    decoded = text[...]
  }
}
