import EngineAPI

/// What the bytes beyond ASCII of a text are, where it is not all UTF-8: a few damaged characters,
/// letters of western Europe, or those of another script.
struct ByteEvidence {
  /// Characters in UTF-8, and bytes that are part of none.
  private(set) var validCount = 0
  private(set) var invalidCount = 0
  private(set) var firstInvalidLine = 0
  /// Bytes that hardly come in windows-1252.
  private var strangeCount = 0
  /// In words with letters beyond ASCII: those, and the others.
  private var highLetterCount = 0
  private var lowLetterCount = 0

  private var line = 1
  private var leftCount = 0
  private var word = (high: 0, low: 0)
  /// Of bytes from A1 on, one behind the other: how many are letters of Latin 1, and how many not.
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

  /// The text is UTF-8 but for some bytes.
  var isDamagedUTF8: Bool { validCount > invalidCount }

  /// Words in western Europe have few letters beyond ASCII.
  var isOtherScript: Bool {
    strangeCount > 0 || highLetterCount >= 6 && highLetterCount > lowLetterCount
  }

  private mutating func add(_ byte: UInt8) {
    defer { if byte == 10 { line += 1 } }
    let isPart = byte & 0xC0 == 0x80
    if leftCount > 0, isPart {
      leftCount -= 1
      if leftCount == 0 { validCount += 1 }
    } else {
      if leftCount > 0 { addInvalid() }
      leftCount =
        switch byte {
        case 0xC2...0xDF: 1
        case 0xE0...0xEF: 2
        case 0xF0...0xF4: 3
        default: 0
        }
      if byte >= 0x80, leftCount == 0 { addInvalid() }
    }
    addLetter(byte)
  }

  private mutating func addInvalid() {
    leftCount = 0
    invalidCount += 1
    if invalidCount == 1 { firstInvalidLine = line }
  }

  private mutating func addLetter(_ byte: UInt8) {
    if [0x81, 0x83, 0x8D, 0x8F, 0x90, 0x9D].contains(byte) { strangeCount += 1 }
    // Chinese and Korean characters are two such bytes each.
    if byte >= 0xC0 {
      run.letters += 1
    } else if byte >= 0xA1 {
      run.others += 1
    } else {
      run = (0, 0)
    }
    if run.letters > 0, run.others > 0, run.letters + run.others >= 4 { strangeCount += 1 }
    // Who tries letters out types ÄÖÜäöüß.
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
