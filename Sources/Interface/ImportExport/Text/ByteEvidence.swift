import EngineAPI

/// Statistics on the non-ASCII bytes of text that is not valid UTF-8. They distinguish damaged
/// UTF-8, Western European letters, and other scripts.
struct ByteEvidence {
  /// The number of valid multibyte UTF-8 characters, and of invalid sequences.
  private(set) var validCount = 0
  private(set) var invalidCount = 0
  private(set) var firstInvalidLine = 0
  /// The number of bytes that are implausible in windows-1252.
  private var implausibleCount = 0
  /// The number of non-ASCII and ASCII letters in the words that have a non-ASCII letter.
  private var highLetterCount = 0
  private var lowLetterCount = 0

  private var line = 1
  private var pendingContinuationCount = 0
  private var word = (high: 0, low: 0)
  /// The number of Latin-1 letters and non-letters in the current run of bytes from 0xA1 up.
  private var run = (letters: 0, others: 0)

  init(_ source: any InputSource, _ budget: StatementBudget) throws(EngineError) {
    var piece = [UInt8](repeating: 0, count: 64 << 10)
    while true {
      try budget.checkLimits()
      let count = piece.withUnsafeMutableBytes { source.read(into: $0) }
      guard count > 0 else { return }
      for byte in piece[..<count] { add(byte) }
    }
  }

  /// Whether the text is UTF-8 apart from a few invalid bytes.
  var isDamagedUTF8: Bool { validCount > invalidCount }

  /// Whether the text is in a non-Latin script. Western European words have few non-ASCII letters.
  var isOtherScript: Bool {
    implausibleCount > 0 || highLetterCount >= 6 && highLetterCount > lowLetterCount
  }

  private mutating func add(_ byte: UInt8) {
    defer { if byte == 10 { line += 1 } }
    let isPart = byte & 0xC0 == 0x80
    if pendingContinuationCount > 0, isPart {
      pendingContinuationCount -= 1
      if pendingContinuationCount == 0 { validCount += 1 }
    } else {
      if pendingContinuationCount > 0 { addInvalid() }
      pendingContinuationCount =
        switch byte {
        case 0xC2...0xDF: 1
        case 0xE0...0xEF: 2
        case 0xF0...0xF4: 3
        default: 0
        }
      if byte >= 0x80, pendingContinuationCount == 0 { addInvalid() }
    }
    addLetter(byte)
  }

  private mutating func addInvalid() {
    pendingContinuationCount = 0
    invalidCount += 1
    if invalidCount == 1 { firstInvalidLine = line }
  }

  private mutating func addLetter(_ byte: UInt8) {
    if [0x81, 0x83, 0x8D, 0x8F, 0x90, 0x9D].contains(byte) { implausibleCount += 1 }
    // A Chinese or Korean character is a pair of bytes from 0xA1 up.
    if byte >= 0xC0 {
      run.letters += 1
    } else if byte >= 0xA1 {
      run.others += 1
    } else {
      run = (0, 0)
    }
    if run.letters > 0, run.others > 0, run.letters + run.others >= 4 { implausibleCount += 1 }
    // Ignore ÄÖÜäöüß, which test data often contains in a row.
    if [0xC4, 0xD6, 0xDC, 0xDF, 0xE4, 0xF6, 0xFC].contains(byte) { return }
    if byte >= 0xC0 {
      word.high += 1
    } else if (byte | 0x20) &- 97 < 26 {
      word.low += 1
    } else if byte < 0x80 {
      if word.high > 0 {
        highLetterCount += word.high
        lowLetterCount += word.low
      }
      word = (0, 0)
    }
  }
}
