import EngineAPI

/// Finds out how a file of separated cells is written, from its beginning.
///
/// The separator is the one that gives the most rows the same number of cells.
struct DialectGuess {
  /// As much of a file is looked at.
  static let sampleSizeBytes = 256 << 10
  static let recordCountMax = 1000

  var dialect = Dialect()
  /// The rows of the sample as the dialect reads them; the last one is left out if it was cut.
  var records: [Record] = []

  /// - Parameter isCut: the file goes on behind the sample.
  init(_ sample: [UInt8], isCut: Bool, _ options: ImportOptions) {
    dialect.lineEnd = Self.lineEnd(of: sample)
    dialect.separator = readSeparatorLine(sample)
    switch options.separator {
    case .byte(let byte): dialect.separator = byte
    case .some(.none): dialect.separator = nil
    case nil where dialect.hasSeparatorLine: break
    case nil: dialect.separator = Self.separator(sample, isCut, dialect)
    }
    if dialect.separator == 9 { dialect.hasBackslashes = Self.hasBackslashes(sample) }
    let (records, unquotedCount, quotedCount) = Self.read(sample, isCut, dialect)
    self.records = records
    if unquotedCount == 0, quotedCount > 0 {
      dialect.quotesEverything = true
      self.records = Self.read(sample, isCut, dialect).records
    }
  }

  /// `sep=;` tells Excel what separates cells.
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

  private static func read(_ sample: [UInt8], _ isCut: Bool, _ dialect: Dialect)
    -> (records: [Record], unquotedCount: Int, quotedCount: Int)
  {
    let reader = DelimitedReader(MemoryInput(sample), dialect)
    var records: [Record] = []
    var record = Record()
    // An open quote ends the sample; reading the file tells of it.
    while records.count < recordCountMax, (try? reader.next(&record)) == true {
      records.append(record)
    }
    if isCut, records.count > 1, records.count < recordCountMax { records.removeLast() }
    return (records, reader.unquotedCount, reader.quotedCount)
  }

  private static func separator(_ sample: [UInt8], _ isCut: Bool, _ dialect: Dialect) -> UInt8? {
    var best: (separator: UInt8, share: Double)?
    for candidate in Dialect.candidates where sample.contains(candidate) {
      var dialect = dialect
      dialect.separator = candidate
      let counts = read(sample, isCut, dialect).records.filter { !$0.isBlank }.map(\.count)
      let usual = mostCommon(counts)
      guard usual > 1 else { continue }
      let share = Double(counts.count { $0 == usual }) / Double(counts.count)
      if let best, best.share >= share { continue }
      best = (candidate, share)
    }
    return best?.separator
  }

  /// The number that comes most often, the largest of several; 0 if there is none.
  static func mostCommon(_ numbers: [Int]) -> Int {
    var counts: [Int: Int] = [:]
    for number in numbers { counts[number, default: 0] += 1 }
    return counts.max { ($0.value, $0.key) < ($1.value, $1.key) }?.key ?? 0
  }

  /// Whether backslashes are written as databases do it: no quotes, no backslash that means
  /// nothing, and one at least that can't be part of a path.
  private static func hasBackslashes(_ sample: [UInt8]) -> Bool {
    guard sample.contains(UInt8(ascii: "\\")), !sample.contains(UInt8(ascii: "\"")) else {
      return false
    }
    var isProven = false
    var place = 0
    while place + 1 < sample.count {
      if sample[place] == UInt8(ascii: "\\") {
        place += 1
        let letter = sample[place]
        if letter == UInt8(ascii: "\\") || letter == UInt8(ascii: "N") && isAlone(place, sample) {
          isProven = true
        } else if !DelimitedReader.escapes.contains(where: { $0.letter == letter }) {
          return false
        }
      }
      place += 1
    }
    return isProven
  }

  /// Whether a letter and the backslash before it are a whole cell.
  private static func isAlone(_ place: Int, _ sample: [UInt8]) -> Bool {
    let startsCell = place < 2 || sample[place - 2] < 0x20
    return startsCell && (place + 1 == sample.count || sample[place + 1] < 0x20)
  }
}
