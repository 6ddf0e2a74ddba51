import EngineAPI

/// Infers the dialect of a delimited file from a sample of its beginning.
///
/// The separator is the one that gives the most rows the same number of cells.
struct DialectGuess {
  /// The size of the sample, which grows until it has `recordCountMin` whole rows.
  static let sampleSizeBytes = 256 << 10
  private static let sampleSizeBytesMax = 64 << 20
  private static let recordCountMin = 20
  static let recordCountMax = 1000

  var dialect = Dialect()
  /// The sample's rows, parsed with the dialect. A truncated last row is omitted.
  var records: [Record] = []

  /// - Parameter open: opens the file's text at its beginning.
  init(_ options: ImportOptions, _ budget: StatementBudget, open: SourceFile.Opening)
    throws(EngineError)
  {
    var sizeBytes = Self.sampleSizeBytes
    while true {
      try budget.checkLimits(taking: 8 * sizeBytes)
      let (sample, isTruncated) = try SourceFile.head(of: try open(), sizeBytes: sizeBytes)
      if sizeBytes > Self.sampleSizeBytes {
        let cellCount = Dialect.candidates.map { mark in sample.count { $0 == mark } }.max() ?? 0
        try budget.checkLimits(taking: 6 * sizeBytes + 64 * cellCount)
      }
      findSeparator(sample, isTruncated, options)
      if dialect.separator == 9 {
        dialect.hasBackslashes = try Self.hasBackslashes(try open(), budget)
      }
      readRecords(sample, isTruncated)
      if !isTruncated || records.count >= Self.recordCountMin { return }
      guard sizeBytes < Self.sampleSizeBytesMax else {
        guard records.isEmpty else { return }
        throw .file(line: 1, "the row is longer than 64 MiB, or has a quote that is never closed")
      }
      sizeBytes *= 4
    }
  }

  /// - Parameter isTruncated: whether the file continues after the sample.
  private mutating func findSeparator(
    _ sample: [UInt8], _ isTruncated: Bool, _ options: ImportOptions
  ) {
    dialect = Dialect()
    dialect.hasQuotes = options.hasQuotes
    dialect.lineEnd = Self.lineEnd(of: sample)
    dialect.separator = readSeparatorLine(sample)
    switch options.separator {
    case .byte(let byte): dialect.separator = byte
    case .some(.none): dialect.separator = nil
    case nil where dialect.hasSeparatorLine: break
    case nil: dialect.separator = Self.separator(sample, isTruncated, dialect)
    }
  }

  private mutating func readRecords(_ sample: [UInt8], _ isTruncated: Bool) {
    let (records, unquotedCount, quotedCount) = Self.read(sample, isTruncated, dialect)
    self.records = records
    if unquotedCount == 0, quotedCount > 0 {
      dialect.quotesEverything = true
      self.records = Self.read(sample, isTruncated, dialect).records
    }
  }

  /// Parses Excel's `sep=;` directive, which declares the separator.
  private mutating func readSeparatorLine(_ sample: [UInt8]) -> UInt8? {
    let line = sample.prefix(16).prefix { $0 != 10 && $0 != 13 }.filter { $0 != 34 }
    guard line.count == 5, line.starts(with: "sep=".utf8) else { return nil }
    dialect.hasSeparatorLine = true
    return line[4]
  }

  private static func lineEnd(of sample: [UInt8]) -> Dialect.LineEnd {
    guard let first = sample.firstIndex(where: { $0 == 10 || $0 == 13 }), sample[first] == 13 else {
      return .lineFeed
    }
    return first + 1 < sample.count && sample[first + 1] == 10 ? .both : .carriageReturn
  }

  private static func read(_ sample: [UInt8], _ isTruncated: Bool, _ dialect: Dialect)
    -> (records: [Record], unquotedCount: Int, quotedCount: Int)
  {
    let reader = DelimitedReader(MemoryInput(sample), dialect, nil)
    var records: [Record] = []
    var record = Record()
    // An unterminated quote ends the sample. The error is reported when the file is read.
    var isAtEnd = false
    while !isAtEnd, records.count < recordCountMax, let isRow = try? reader.next(&record) {
      if isRow { records.append(record) } else { isAtEnd = true }
    }
    if isTruncated, isAtEnd { _ = records.popLast() }
    return (records, reader.unquotedCount, reader.quotedCount)
  }

  private static func separator(_ sample: [UInt8], _ isTruncated: Bool, _ dialect: Dialect)
    -> UInt8?
  {
    var best: (separator: UInt8, share: Double)?
    for candidate in Dialect.candidates where sample.contains(candidate) {
      var dialect = dialect
      dialect.separator = candidate
      let counts = read(sample, isTruncated, dialect).records.filter { !$0.isBlank }.map(\.count)
      let usual = mostCommon(counts)
      guard usual > 1 else { continue }
      let share = Double(counts.count { $0 == usual }) / Double(counts.count)
      if let best, best.share >= share { continue }
      best = (candidate, share)
    }
    return best?.separator
  }

  /// The most frequent number, or the largest one on a tie; 0 if there are none.
  static func mostCommon(_ numbers: [Int]) -> Int {
    var counts: [Int: Int] = [:]
    for number in numbers { counts[number, default: 0] += 1 }
    return counts.max { ($0.value, $0.key) < ($1.value, $1.key) }?.key ?? 0
  }

  /// Whether the file uses a database's backslash escapes: it has no quotes, no invalid escapes,
  /// and at least one escape that cannot be part of a path.
  private static func hasBackslashes(_ source: any InputSource, _ budget: StatementBudget)
    throws(EngineError) -> Bool
  {
    let backslash = UInt8(ascii: "\\")
    var piece = [UInt8](repeating: 0, count: 64 << 10)
    var (isProven, isEscaped, startsCell, mayBeNull) = (false, false, true, false)
    while true {
      try budget.checkLimits()
      let count = piece.withUnsafeMutableBytes { source.read(into: $0) }
      guard count > 0 else { return isProven || mayBeNull }
      for byte in piece[..<count] {
        if byte == UInt8(ascii: "\"") || mayBeNull && byte >= 0x20 { return false }
        if mayBeNull { (isProven, mayBeNull) = (true, false) }
        if isEscaped {
          mayBeNull = byte == UInt8(ascii: "N") && startsCell
          guard mayBeNull || DelimitedReader.escapes.contains(where: { $0.letter == byte }) else {
            return false
          }
          (isProven, isEscaped, startsCell) = (isProven || byte == backslash, false, false)
        } else if byte == backslash {
          isEscaped = true
        } else {
          startsCell = byte < 0x20
        }
      }
    }
  }
}
