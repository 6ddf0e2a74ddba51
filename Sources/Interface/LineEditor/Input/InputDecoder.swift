import Rendering

/// Turns the bytes that a terminal sends into characters, commands and pastes.
///
/// Escape sequences are consumed whole. Those in the key table become commands, and all others,
/// such as focus events and late query responses, are dropped so that they never reach the text.
/// Only a lone Escape and Escape followed by a letter are passed to libedit's key maps.
///
/// **Source:** ECMA-48 section 5.4; xterm's ctlseqs for keys, the mouse and bracketed paste.
struct InputDecoder {
  enum Event: Equatable, Sendable {
    case scalar(Unicode.Scalar)
    case command(EditorCommand)
    /// Pasted text, with line endings normalized to LF and other control characters except tabs
    /// removed.
    case paste(String)
    /// A mouse event, or a key that only the full-screen display handles.
    case screen(ScreenKey)
  }

  /// The largest read that may be typed input. A larger one is part of a paste.
  static let typedByteCountMax = 8

  /// Whether Escape is always a key of its own and never an Alt prefix, as in vi mode.
  var escapeIsKey = false
  /// Sequences that the user has bound in `~/.editrc`, which are passed through to libedit.
  var passedSequences: Set<[UInt8]> = []

  private var bytes: [UInt8] = []
  private var start = 0
  private var ready: [Event] = []
  private var isPasting = false
  /// The offset up to which the input has been searched for the end of the paste.
  private var pasteSearchOffset = 0

  /// Whether an escape sequence or a paste is incomplete.
  var isPartial: Bool { start < bytes.count || isPasting }
  /// Whether a bracketed paste is in progress. No timeout applies to its end marker.
  var isInPaste: Bool { isPasting }

  /// Appends bytes that were read from the terminal.
  mutating func feed(_ received: [UInt8]) {
    if isPasting, received.first == 0x03, received.count <= Self.typedByteCountMax {
      // Ctrl-C aborts a paste whose end marker never arrived.
      isPasting = false
      bytes = []
      start = 0
    }
    bytes.removeFirst(start)
    pasteSearchOffset = max(0, pasteSearchOffset - start)
    start = 0
    bytes.append(contentsOf: received)
  }

  /// Drops the undecoded input if it has a line end. Keys and the start of a line are kept.
  /// - Returns: whether text was dropped.
  mutating func discardLines() -> Bool {
    let rest = bytes[start...]
    guard rest.contains(where: { $0 == 0x0A || $0 == 0x0D }) else { return false }
    (bytes, start, ready, isPasting, pasteSearchOffset) = ([], 0, [], false, 0)
    return rest.contains { $0 > 0x20 }
  }

  /// Makes an event the next one to be returned.
  mutating func pushBack(_ event: Event) { ready.insert(event, at: 0) }

  /// Decodes the next event.
  /// - Parameter isComplete: whether the wait for more input has timed out, so the buffered bytes
  ///   must be decoded as they are.
  /// - Returns: nil if the buffer holds no complete event.
  mutating func next(isComplete: Bool = false) -> Event? {
    if !ready.isEmpty { return ready.removeFirst() }
    while start < bytes.count || isPasting {
      let before = start
      if isPasting { return takePaste() }
      let event = bytes[start] == 0x1B ? takeEscape(isComplete) : takeScalar(isComplete)
      if let event { return event }
      if !ready.isEmpty { return ready.removeFirst() }
      if start == before, !isPasting { return nil }
    }
    return nil
  }

  private mutating func takePaste() -> Event? {
    let end = Array("\u{1B}[201~".utf8)
    guard bytes.count - start >= end.count else { return nil }
    var index = max(start, pasteSearchOffset)
    while index + end.count <= bytes.count {
      if bytes[index] == 0x1B, bytes[index..<(index + end.count)].elementsEqual(end) {
        let text = Self.cleaned(bytes[start..<index])
        start = index + end.count
        isPasting = false
        return .paste(text)
      }
      index += 1
    }
    pasteSearchOffset = index
    return nil
  }

  /// Normalizes the line endings of pasted text, and removes control characters other than tabs.
  static func cleaned(_ bytes: ArraySlice<UInt8>) -> String {
    var kept: [UInt8] = []
    kept.reserveCapacity(bytes.count)
    var previous: UInt8 = 0
    for byte in bytes {
      switch byte {
      case 0x0D: kept.append(0x0A)
      case 0x0A where previous == 0x0D: break
      case 0x09, 0x0A, 0x20..<0x7F, 0x80...: kept.append(byte)
      default: break
      }
      previous = byte
    }
    return String(decoding: kept, as: UTF8.self)
  }

  private mutating func takeScalar(_ isComplete: Bool) -> Event? {
    let lead = bytes[start]
    let count = lead < 0x80 ? 1 : lead >= 0xF0 ? 4 : lead >= 0xE0 ? 3 : lead >= 0xC2 ? 2 : 1
    guard start + count <= bytes.count || isComplete else { return nil }
    let taken = bytes[start..<min(start + count, bytes.count)]
    guard let scalar = String(validating: taken, as: UTF8.self)?.unicodeScalars.first else {
      start += 1
      return .scalar("\u{FFFD}")
    }
    start += taken.count
    // Drop C1 control characters. They are never typed, and one of them is the editor's private
    // key.
    return (0x80..<0xA0).contains(scalar.value) ? nil : .scalar(scalar)
  }

  private mutating func takeEscape(_ isComplete: Bool) -> Event? {
    guard start + 1 < bytes.count else {
      guard isComplete else { return nil }
      start += 1
      return .scalar("\u{1B}")
    }
    switch bytes[start + 1] {
    case UInt8(ascii: "["): return takeControlSequence(isComplete)
    case UInt8(ascii: "O"): return takeSequence(parametersFrom: start + 2, isComplete)
    case UInt8(ascii: "]"), UInt8(ascii: "P"), UInt8(ascii: "_"), UInt8(ascii: "^"),
      UInt8(ascii: "X"):
      return takeString(isComplete)
    case 0x1B:
      start += 1
      return escapeIsKey ? .scalar("\u{1B}") : nil
    default: return takeMeta()
    }
  }

  private mutating func takeMeta() -> Event? {
    let sequence = Array(bytes[start..<(start + 2)])
    let isEnter = sequence[1] == 0x0D || sequence[1] == 0x0A
    if !escapeIsKey || isEnter, !passedSequences.contains(sequence),
      let command = KeyBinding.commandBySequence[sequence]
    {
      start += 2
      return .command(command)
    }
    start += 1
    return .scalar("\u{1B}")
  }

  private mutating func takeControlSequence(_ isComplete: Bool) -> Event? {
    if start + 2 < bytes.count, bytes[start + 2] == UInt8(ascii: "M") {
      return takeMouseReport(isComplete)
    }
    // The Linux console sends function keys as `ESC [ [` and a letter.
    guard start + 2 < bytes.count, bytes[start + 2] == UInt8(ascii: "[") else {
      return takeSequence(parametersFrom: start + 2, isComplete)
    }
    if start + 3 < bytes.count || isComplete { start = min(start + 4, bytes.count) }
    return nil
  }

  /// A mouse report from a terminal without the SGR encoding: `ESC [ M`, then the button, column
  /// and row, each as one byte with 32 added. These bytes are not UTF-8.
  private mutating func takeMouseReport(_ isComplete: Bool) -> Event? {
    guard start + 6 <= bytes.count else {
      if isComplete { start = bytes.count }
      return nil
    }
    let numbers = bytes[(start + 3)..<(start + 6)].map { Int($0) - 32 }
    start += 6
    return Self.mouseKey(numbers).map { .screen($0) }
  }

  /// Consumes a control sequence's parameter and intermediate bytes, up to its final byte.
  private mutating func takeSequence(parametersFrom first: Int, _ isComplete: Bool) -> Event? {
    var index = first
    while index < bytes.count, (0x20..<0x40).contains(bytes[index]) { index += 1 }
    guard index < bytes.count else {
      if isComplete { start = bytes.count }
      return nil
    }
    guard (0x40..<0x7F).contains(bytes[index]) else {
      start = index
      return nil
    }
    let sequence = Array(bytes[start...index])
    start = index + 1
    if sequence.elementsEqual("\u{1B}[200~".utf8) {
      isPasting = true
    } else if passedSequences.contains(sequence) {
      ready = sequence.map { .scalar(Unicode.Scalar($0)) }
    } else if let command = KeyBinding.commandBySequence[sequence] {
      return .command(command)
    }
    return Self.screenKey(for: sequence).map { .screen($0) }
  }

  /// Shift-Tab, or a mouse report in SGR encoding: `ESC [ < button ; column ; row M`.
  private static func screenKey(for sequence: [UInt8]) -> ScreenKey? {
    if sequence.elementsEqual("\u{1B}[Z".utf8) { return .backTab }
    guard sequence.starts(with: "\u{1B}[<".utf8), sequence.last == UInt8(ascii: "M") else {
      return nil
    }
    let numbers = sequence.dropFirst(3).dropLast().split(separator: UInt8(ascii: ";"))
      .compactMap { UInt16(String(decoding: $0, as: UTF8.self)).map(Int.init) }
    return mouseKey(numbers)
  }

  /// - Parameter numbers: the button, and the column and row counted from 1. A terminal reports
  ///   a position that does not fit in a byte as a lower number.
  private static func mouseKey(_ numbers: [Int]) -> ScreenKey? {
    guard numbers.count == 3, numbers[1] > 0, numbers[2] > 0 else { return nil }
    let (row, column) = (numbers[2] - 1, numbers[1] - 1)
    switch numbers[0] {
    case 0: return .click(row: row, column: column)
    case 64, 65: return .wheel(row: row, column: column, count: numbers[0] == 64 ? -3 : 3)
    default: return nil
    }
  }

  /// Discards a control string, such as the response to a query, up to its terminator.
  private mutating func takeString(_ isComplete: Bool) -> Event? {
    var index = start + 2
    while index < bytes.count {
      if bytes[index] == 0x07 || (bytes[index] == 0x5C && bytes[index - 1] == 0x1B) {
        start = index + 1
        return nil
      }
      index += 1
    }
    guard isComplete else { return nil }
    if bytes.count == start + 2 { return takeMeta() }
    start = bytes.count
    return nil
  }
}
