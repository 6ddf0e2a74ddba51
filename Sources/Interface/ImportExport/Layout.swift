import EngineAPI

/// The position of the table in a file: the title rows to skip, and the header row.
///
///     Sales 2024        ┐ skipped
///                       ┘
///     name;amount         header
///     Ann;12,50           rows
struct Layout: Equatable {
  /// The number of rows above the header, or above the data if there is no header.
  var skippedCount = 0
  var hasHeader = false
  /// The column names as written in the header; empty for an unnamed column.
  var names: [String] = []
  /// The number of columns.
  var width = 0
  /// Columns whose names are quoted unnecessarily, which signals that their quoted cells are
  /// strings.
  var textColumns: [Int] = []
  /// The header's line number.
  var headerLine = 0
  /// Whether the header is valid UTF-8.
  var isValid = true

  init() {}

  /// Infers the layout from the first rows of a file.
  init(_ sample: [Record], _ options: ImportOptions) {
    skippedCount = options.skippedCount ?? Self.titleCount(sample, options)
    let table = sample.dropFirst(skippedCount)
    let rest = table.dropFirst().filter { !$0.isBlank }
    guard let first = table.first else { return }
    hasHeader = options.hasHeader ?? Self.isHeader(first, over: rest)
    headerLine = first.line
    width = first.filledCount
    if hasHeader {
      isValid = String(validating: first.bytes, as: UTF8.self) != nil
      names = (0..<width).map { Self.name(first.text($0)) }
      textColumns = (0..<width).filter { first.form($0) == .text }
    }
    // A few overlong rows are errors, but if most rows are longer, there are unnamed columns.
    let longer = rest.map(\.filledCount).filter { $0 > width }
    if !hasHeader || longer.count * 2 > rest.count { width = max(width, longer.max() ?? 0) }
    names += repeatElement("", count: width - names.count)
  }

  /// Collapses the whitespace in a column name, so that it fits on one line.
  private static func name(_ text: String) -> String {
    text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  /// Counts the leading title, date and blank rows, which have fewer values than the table's rows.
  private static func titleCount(_ sample: [Record], _ options: ImportOptions) -> Int {
    let blankCount = sample.prefix(while: \.isBlank).count
    let usual = DialectGuess.mostCommon(sample.filter { !$0.isBlank }.map(\.valueCount))
    guard usual > 1 else { return blankCount }
    func isTitle(_ record: Record) -> Bool {
      record.valueCount <= 1 || usual >= 4 && record.valueCount * 2 <= usual
    }
    var count = sample.prefix(while: isTitle).count
    // Also skip short rows that are followed by a blank line.
    let head = sample.prefix(20)
    if let gap = head.lastIndex(where: \.isBlank), gap >= count,
      head[count..<gap].allSatisfy({ $0.valueCount < usual })
    {
      count = gap + 1
    }
    guard count < sample.count else { return blankCount }
    if usual == 2, hasIndexHeader(sample, above: count) { count -= 1 }
    // Leading data rows can be sparse too, so require a blank line or a header after the title.
    let hasGap = sample[blankCount..<count].contains(where: \.isBlank)
    let rest = sample[(count + 1)...].filter { !$0.isBlank }
    let isNamed = options.hasHeader ?? isHeader(sample[count], over: rest)
    return hasGap || isNamed ? count : blankCount
  }

  /// Whether the last apparent title is a header such as `,name`, which pandas writes for an
  /// unnamed index. It is a title if the next row has text above a column of another type.
  private static func hasIndexHeader(_ sample: [Record], above start: Int) -> Bool {
    let header = sample[..<start].firstIndex { $0.valueCount == 1 && $0.filledCount == 2 }
    guard header == start - 1, sample[start].filledCount == 2 else { return false }
    var classifier = CellClassifier()
    for column in 0..<2 where classifier.candidates(of: sample[start], column).isEmpty {
      var survey = ColumnSurvey()
      for record in sample[(start + 1)...] { survey.add(record, column, &classifier) }
      if survey.commonCandidates?.isEmpty == false { return false }
    }
    return true
  }

  /// Whether a row is a header: either all of its cells are text, or one differs in type from the
  /// cells below it.
  private static func isHeader(_ first: Record, over rest: [Record]) -> Bool {
    var classifier = CellClassifier()
    var hasValue = false
    var years: [(column: Int, year: Int)] = []
    for column in 0..<first.count where first.form(column) != .missing {
      let own = classifier.candidates(of: first, column)
      if let year = year(first, column) { years.append((column, year)) }
      guard !own.isEmpty else { continue }
      var survey = ColumnSurvey()
      for record in rest { survey.add(record, column, &classifier) }
      // `t` and `f` are also names.
      if own == .tf, survey.candidates?.contains(.tf) != true { continue }
      hasValue = true
      if let below = survey.commonCandidates, !below.isEmpty, below.isDisjoint(with: own) {
        return true
      }
    }
    guard hasValue else { return true }
    // Recognize a header of years, such as `country;2023;2024`, above numbers that are not years.
    guard years.count > 1, first.valueCount > years.count else { return false }
    let step = years[1].year - years[0].year
    return step != 0 && zip(years, years.dropFirst()).allSatisfy { $1.year - $0.year == step }
      && rest.contains { record in years.contains { year(record, $0.column) == nil } }
  }

  private static func year(_ record: Record, _ column: Int) -> Int? {
    guard column < record.count else { return nil }
    return Int(record.text(column)).flatMap { (1800...2200).contains($0) ? $0 : nil }
  }
}
