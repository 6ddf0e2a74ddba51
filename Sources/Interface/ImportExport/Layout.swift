import EngineAPI

/// Where in a file its table is: what stands above it, and which row has the names.
///
///     Sales 2024        ┐ skipped
///                       ┘
///     name;amount         header
///     Ann;12,50           rows
struct Layout: Equatable {
  /// Rows above the header, or above the data if there is none.
  var skippedCount = 0
  var hasHeader = false
  /// As they stand in the header; empty where there is nothing.
  var names: [String] = []
  /// In cells.
  var width = 0
  /// Columns whose name is in quotes that it does not need: then those around their cells mean that
  /// they are texts.
  var textColumns: [Int] = []
  /// The line of the header.
  var headerLine = 0
  /// The names are valid UTF-8.
  var isValid = true

  init() {}

  /// Looks at the first rows of a file.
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
    // A few longer rows are mistakes; most of them mean columns without a name.
    let longer = rest.map(\.filledCount).filter { $0 > width }
    if !hasHeader || longer.count * 2 > rest.count { width = max(width, longer.max() ?? 0) }
    names += repeatElement("", count: width - names.count)
  }

  /// A name is one line.
  private static func name(_ text: String) -> String {
    text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  /// Rows with a title, a date, an empty line: they have fewer values than the table.
  private static func titleCount(_ sample: [Record], _ options: ImportOptions) -> Int {
    let blankCount = sample.prefix(while: \.isBlank).count
    let usual = DialectGuess.mostCommon(sample.filter { !$0.isBlank }.map(\.valueCount))
    guard usual > 1 else { return blankCount }
    func isTitle(_ record: Record) -> Bool {
      record.valueCount <= 1 || usual >= 4 && record.valueCount * 2 <= usual
    }
    var count = sample.prefix(while: isTitle).count
    // What is above an empty line and has fewer values is no part of the table either.
    let head = sample.prefix(20)
    if let gap = head.lastIndex(where: \.isBlank), gap >= count,
      head[count..<gap].allSatisfy({ $0.valueCount < usual })
    {
      count = gap + 1
    }
    guard count < sample.count else { return blankCount }
    // The first rows of data may have few values, too.
    let hasGap = sample[blankCount..<count].contains(where: \.isBlank)
    let rest = sample[(count + 1)...].filter { !$0.isBlank }
    let isNamed = options.hasHeader ?? isHeader(sample[count], over: rest)
    return hasGap || isNamed ? count : blankCount
  }

  /// Whether a row names the columns: it does if a cell can't be one of those below, or if all its
  /// cells are words.
  private static func isHeader(_ first: Record, over rest: [Record]) -> Bool {
    var classifier = CellClassifier()
    var hasValue = false
    var years: [(column: Int, year: Int)] = []
    for column in 0..<first.count where first.form(column) != .missing {
      let own = classifier.readings(of: first, column)
      if let year = year(first, column) { years.append((column, year)) }
      guard !own.isEmpty else { continue }
      hasValue = true
      var survey = ColumnSurvey()
      for record in rest { survey.add(record, column, &classifier) }
      if let below = survey.commonReadings, !below.isEmpty, below.isDisjoint(with: own) {
        return true
      }
    }
    guard hasValue else { return true }
    // `country;2023;2024` over numbers that are no years.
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
