import Core

/// A source in UTF-8, converted from the encoding that its byte order mark or the caller declares.
///
/// Nothing is guessed. Without a declaration, the bytes pass through unchecked, because the reader
/// may take them as they are, as kv does. Declare ``TextEncoding/utf8`` to have them checked.
public final class DecodedInput: InputSource {
  private static let chunkSizeBytes = 64 << 10

  private let source: any InputSource
  private let declared: TextEncoding?
  private var hasStarted = false
  private var conversion: (converter: TextConverter, encoding: TextEncoding)?
  private var isAtEnd = false
  private var refusal: EngineError?
  /// Decoded bytes that the caller has not consumed yet.
  private var decoded: ArraySlice<UInt8> = []
  /// The number of the line that is being converted, and the end of its text so far.
  private var line = 1
  private var lineText: [UInt8] = []

  public init(_ source: any InputSource, as encoding: TextEncoding? = nil) {
    self.source = source
    declared = encoding
  }

  /// A whole text, which is in UTF-8 unless it has a byte order mark.
  /// - Throws: `encoding`, which shows the line.
  public static func text(of bytes: [UInt8]) throws(EngineError) -> [UInt8] {
    let encoding = TextEncoding.byteOrderMark(in: bytes[...])?.encoding ?? .utf8
    return try DecodedInput(MemoryInput(bytes), as: encoding).readAll()
  }

  /// Whether the text is being converted or checked. It is known after the first read.
  public var isConverting: Bool { conversion != nil }

  public var sizeBytes: Int? { source.sizeBytes }

  public var failure: EngineError? { source.failure ?? refusal }

  public func waitForInput(milliseconds: Int?) -> Bool {
    !decoded.isEmpty || source.waitForInput(milliseconds: milliseconds)
  }

  public func read(into buffer: UnsafeMutableRawBufferPointer) -> Int {
    if !hasStarted { start() }
    while decoded.isEmpty {
      guard !isAtEnd, refusal == nil else { return 0 }
      guard conversion != nil else { return source.read(into: buffer) }
      convert(readChunk())
    }
    let taken = decoded.prefix(buffer.count)
    buffer.copyBytes(from: taken)
    decoded = decoded.dropFirst(taken.count)
    return taken.count
  }

  private func readChunk() -> [UInt8] {
    let size = min(Self.chunkSizeBytes, max(source.sizeBytes ?? .max, 256))
    let chunk = [UInt8](unsafeUninitializedCapacity: size) { buffer, count in
      count = source.read(into: UnsafeMutableRawBufferPointer(buffer))
    }
    isAtEnd = chunk.isEmpty
    return chunk
  }

  private func start() {
    hasStarted = true
    var head = readChunk()
    // Typed input must not block, so only what can be part of a mark is waited for.
    while head.count < 4, !isAtEnd, head.allSatisfy({ $0 >= 0x80 || $0 == 0 }) {
      head += readChunk()
    }
    let mark = TextEncoding.byteOrderMark(in: head[...])
    head.removeFirst(mark?.sizeBytes ?? 0)
    if let mark, let declared,
      mark.encoding.converterName.prefix(6) != declared.converterName.prefix(6)
    {
      let message = "its byte order mark declares \(mark.encoding.name), not \(declared.name)"
      refusal = EngineError("usage", .usage, message, hint: "Leave out `encoding=`.")
    } else if mark == nil, declared ?? .utf8 == .utf8, head.prefix(2).contains(0) {
      refusal = .invalidText("line 1 has a zero byte, so it is binary data or UTF-16")
    } else if let encoding = mark?.encoding ?? declared, encoding != .utf8 || declared != nil {
      conversion = (TextConverter(from: encoding), encoding)
      convert(head)
    } else {
      decoded = head[...]
    }
  }

  private func convert(_ chunk: [UInt8]) {
    guard let (converter, encoding) = conversion else { return }
    var text: [UInt8] = []
    text.reserveCapacity(chunk.count + chunk.count / 8)
    var invalid: [UInt8]?
    do { try converter.convert(chunk.span, isAtEnd: isAtEnd, into: &text) } catch {
      invalid = error.bytes
    }
    let lineStart = text.lastIndex(of: 0x0A).map { $0 + 1 }
    line += text.count { $0 == 0x0A }
    lineText = ((lineStart == nil ? lineText : []) + text[(lineStart ?? 0)...].suffix(200))
      .suffix(200)
    if let invalid {
      refusal = .invalidText(invalid, after: lineText, in: "line \(line)", as: encoding)
    }
    decoded = text[...]
  }
}

extension EngineError {
  public static let encodingCode = "encoding"

  fileprivate static func invalidText(_ message: String) -> EngineError {
    EngineError(
      encodingCode, .syntax, message,
      hint: "Save the file as UTF-8, or convert it: iconv -f ENCODING -t UTF-8 FILE. Common "
        + "encodings are \(TextEncoding.commonNames).")
  }

  /// The error for bytes that are not text, which shows their line up to them.
  /// - Parameter subject: what they are in, such as `line 3`.
  public static func invalidText(
    _ bytes: [UInt8], after start: [UInt8], in subject: String, as encoding: TextEncoding
  ) -> EngineError {
    let before = String(decoding: start, as: UTF8.self).suffix(40)
    let shown = bytes.map { "\\x" + Hexadecimal.text(of: $0) }.joined()
    return invalidText(
      "\(subject) is not valid \(encoding.name): "
        + "\(before.utf8.count < start.count ? "…" : "")\(before)\(shown)")
  }

  /// An error of the code `encoding`, with advice to declare the encoding.
  /// - Parameter option: what the user types, such as `encoding=NAME`.
  public func suggesting(encodingOption option: String) -> EngineError {
    guard code == Self.encodingCode else { return self }
    var error = self
    error.hint = TextEncoding.advice(option: option)
    return error
  }
}
