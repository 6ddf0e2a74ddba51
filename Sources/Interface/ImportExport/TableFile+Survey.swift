import DataFormats
import EngineAPI

extension TableFile {
  /// Reads every row to infer the columns.
  func survey(_ findsKey: Bool) throws(EngineError) {
    if !layout.isValid { try refuseText(at: layout.headerLine) }
    try source.budget.checkLimits(taking: 512 * layout.width)
    var rows = try stream()
    var columns = [ColumnSurvey](repeating: ColumnSurvey(), count: layout.width)
    var classifier = CellClassifier()
    var keys: KeySurvey?
    var record = Record()
    var last = Record()
    (rowCount, sizeBytes) = (0, 0)
    while try rows.next(&record) {
      if !record.isValidUTF8 { try refuseText(at: record.line) }
      if rowCount == 0, findsKey { keys = try keySurvey(of: rows) }
      if record.count > columns.count {
        columns += repeatElement(ColumnSurvey(), count: record.count - columns.count)
      }
      record.bytes.withUnsafeBufferPointer { bytes in
        for index in 0..<record.count {
          let cell = record.cell(index, in: bytes)
          columns[index].add(cell, of: record, index, &classifier)
          sizeBytes += cell.count
        }
      }
      try keys?.add(record, source.budget)
      rowCount += 1
      swap(&record, &last)
    }
    if case .documents(let reader) = rows.reader {
      plan = .documents(member: reader.values.foundMember ?? "")
      shape = TableShape(documentsNamed: shape.name)
      (positions, candidates, looseCandidates) = ([0], [.json], [.json])
      inferredSettings = InferenceReport(self, reader).all
    } else if case .messages(let reader) = rows.reader {
      resolveMessages(reader, hasKey: keys?.uniqueIndex != nil)
    } else {
      try resolveColumns(columns, rows, keys, last: last)
    }
  }

  /// Reads the file again, to show the bytes that are not UTF-8.
  private func refuseText(at line: Int) throws(EngineError) -> Never {
    if encoding == .utf8 { try source.requireUTF8() }
    throw .file(line: line, "the text is not valid UTF-8")
  }

  private func keySurvey(of rows: RowStream) throws(EngineError) -> KeySurvey {
    guard case .messages(let reader) = rows.reader else {
      return try KeySurvey(names(in: rows), options.key)
    }
    return KeySurvey(index: reader.keyName == nil ? nil : 1, isRequested: options.key != nil)
  }

  private func resolveMessages(_ reader: JSONMessageReader, hasKey: Bool) {
    plan = .messages(member: reader.values.foundMember ?? "", key: hasKey ? options.key : "")
    shape = TableShape(documentsNamed: shape.name)
    candidates = [.json]
    if hasKey, let name = reader.keyName {
      shape.columns.append(TableShape.Column(name, .text))
      shape.keyIndex = 1
      candidates.append(nil)
    }
    (positions, looseCandidates) = (Array(candidates.indices), candidates)
    inferredSettings = InferenceReport(self, reader).all
  }

  /// The column names known so far.
  private func names(in rows: RowStream) -> [String] {
    if case .json(let reader) = rows.reader { return reader.names }
    return layout.names
  }

  /// Determines the columns' names and types from the survey.
  private func resolveColumns(
    _ columns: [ColumnSurvey], _ rows: RowStream, _ keys: KeySurvey?, last: Record
  ) throws(EngineError) {
    var names = names(in: rows)
    names += repeatElement("", count: max(0, columns.count - names.count))
    if case .json(let reader) = rows.reader {
      plan = .json(names: names, member: reader.values.foundMember ?? "")
    }
    positions = names.indices.filter { index in
      !names[index].isEmpty || index < columns.count && columns[index].valueCount > 0
    }
    guard !positions.isEmpty else {
      // An export without rows has no column names in JSON, or without a header.
      var isEmptyExport = options.hasHeader == false
      if case .json = plan { isEmptyExport = true }
      guard isEmptyExport, rowCount == 0 else { throw .file("the file contains no table") }
      return
    }
    var kept = positions.map { $0 < columns.count ? columns[$0] : ColumnSurvey() }
    shape.keyIndex = keys?.uniqueIndex.flatMap { positions.firstIndex(of: $0) }
    // A key cannot be NULL.
    if let index = shape.keyIndex { kept[index].keepsPlaceholders = true }
    // A database has a NULL of its own, so `n/a` is a value there.
    if case .database = plan { for index in kept.indices { kept[index].keepsPlaceholders = true } }
    candidates = kept.map(\.commonCandidates)
    looseCandidates = kept.map(\.candidates)
    inferPreference()
    for index in kept.indices {
      kept[index].doubts.settle(ColumnConverter(candidates[index], preference), options)
      if kept[index].doubts.reason != nil { candidates[index] = [] }
    }
    shape.columns = zip(ColumnNames.unique(positions.map { (names[$0], $0) }), candidates).map {
      TableShape.Column($0, ColumnConverter($1, preference).type)
    }
    if case .table(let reader) = rows.reader {
      for (index, position) in positions.enumerated() {
        shape.columns[index].type = reader.type(
          ofColumn: position, found: candidates[index] == nil ? nil : shape.columns[index].type)
      }
      binaryPositions = Set(positions.filter(reader.isBinary))
    }
    try applyTypes()
    if keys?.hasOnlyDigits == false { try checkConvertedKeys() }
    let report = InferenceReport(self, kept, rows, names, last: last)
    inferredSettings = report.all
    textNotes = report.textNotes
  }

  /// Different texts, such as `1e3` and `1000`, can have the same value, and a family that upserts
  /// would then keep only one of their rows.
  private func checkConvertedKeys() throws(EngineError) {
    guard let index = shape.keyIndex, shape.columns[index].type != .text else { return }
    let (converter, position) = (
      converter(of: index, to: shape.columns[index].type), positions[index]
    )
    var keys = KeySurvey(index: 0, isRequested: options.key != nil)
    var (rows, record, key) = (try stream(), Record(), Record())
    while keys.uniqueIndex != nil, try rows.next(&record) {
      guard record.form(position) != .missing else { continue }
      key.begin(line: record.line)
      key.add(converter.identity(of: record[position], record.form(position)).utf8, .text)
      try keys.add(key, source.budget)
    }
    if keys.uniqueIndex == nil { shape.keyIndex = nil }
  }

  /// Applies the decimal mark and date order found in unambiguous columns to the ambiguous ones.
  private func inferPreference() {
    let known = candidates.compactMap { $0 }
    let hasComma = known.contains { $0.contains(.comma) && !$0.contains(.point) }
    let hasPoint = known.contains { $0.contains(.point) && !$0.contains(.comma) }
    if case .delimited(let dialect) = plan {
      preference.hasSemicolons = dialect.separator == UInt8(ascii: ";")
    }
    preference.firstYear = options.firstYear ?? preference.firstYear
    preference.isExplicit = options.hasDecimalComma != nil
    preference.hasComma = options.hasDecimalComma ?? (hasComma == hasPoint ? nil : hasComma)
    func proves(_ order: DateOrder, _ other: DateOrder) -> Bool {
      known.contains {
        $0.contains(order.date) && !$0.contains(other.date)
          || $0.contains(order.stamp) && !$0.contains(other.stamp)
      }
    }
    let isDay = proves(.dayFirst, .monthFirst)
    let isMonth = proves(.monthFirst, .dayFirst)
    let isEuropean = preference.hasSemicolons || preference.hasComma == true
    preference.startsWithDay =
      options.startsWithDay ?? (isDay == isMonth ? isEuropean : isDay)
  }

  private func applyTypes() throws(EngineError) {
    for requested in options.types {
      let names = shape.columns.map(\.name)
      let lower = requested.name.lowercased()
      guard
        let index = names.firstIndex(of: requested.name)
          ?? names.firstIndex(where: { $0.lowercased() == lower })
      else {
        throw .option(
          "there is no column '\(requested.name)' in \(name)",
          hint: NearestName.hint(requested.name, among: names)
            ?? "Available: \(names.prefix(20).joined(separator: ", "))")
      }
      shape.columns[index].type = requested.type
    }
  }
}

/// Generates unique, nonempty column names.
enum ColumnNames {
  /// PostgreSQL's maximum identifier length.
  static let sizeBytesMax = 63

  /// - Parameter names: the names in the file, each with its column position.
  static func unique(_ names: [(name: String, index: Int)]) -> [String] {
    var used: Set<String> = []
    var lastNumbers: [String: Int] = [:]
    return names.map { name, position in
      let short = shortened(name, to: sizeBytesMax)
      let wanted = short.isEmpty ? "column\(position + 1)" : short
      var result = wanted
      // Case-insensitive databases treat `Id` and `id` as the same name.
      let key = wanted.lowercased()
      var number = lastNumbers[key] ?? 1
      defer { lastNumbers[key] = number }
      while !used.insert(result.lowercased()).inserted {
        number += 1
        let ending = "_\(number)"
        result = shortened(wanted, to: sizeBytesMax - ending.utf8.count) + ending
      }
      return result
    }
  }

  private static func shortened(_ name: String, to sizeBytes: Int) -> String {
    var name = name
    while name.utf8.count > sizeBytes { name.removeLast() }
    return name
  }
}

/// Checks whether one column's values are unique, so that it can serve as the key.
struct KeySurvey {
  private static let likelyNames = ["id", "_id", "key", "uuid", "guid", "code", "nr", "number"]

  /// The position of the candidate column in the file; nil if there is none.
  private let index: Int?
  private let isRequested: Bool
  private var seen: Set<UInt64> = []
  private var isUnique = true
  private(set) var hasOnlyDigits = true

  /// - Parameter requested: the key column's name; empty for no key, nil to infer it.
  init(_ names: [String], _ requested: String?) throws(EngineError) {
    isRequested = requested != nil
    let lower = names.map { $0.lowercased() }
    guard let requested else {
      index =
        Self.likelyNames.lazy.compactMap { lower.firstIndex(of: $0) }.first
        ?? lower.firstIndex { $0.hasSuffix("_id") } ?? (names.isEmpty ? nil : 0)
      return
    }
    index = requested.isEmpty ? nil : lower.firstIndex(of: requested.lowercased())
    guard requested.isEmpty || index != nil else {
      throw .option(
        "there is no column '\(requested)' for 'key'",
        hint: NearestName.hint(requested, among: names))
    }
  }

  init(index: Int?, isRequested: Bool) { (self.index, self.isRequested) = (index, isRequested) }

  var uniqueIndex: Int? { isUnique ? index : nil }

  mutating func add(_ record: Record, _ budget: StatementBudget) throws(EngineError) {
    guard isUnique, let index else { return }
    // A full set moves to a table of twice the size.
    if seen.count == seen.capacity { try budget.checkLimits(taking: 22 * seen.count) }
    let hasValue = index < record.count && record.form(index) != .missing && !record[index].isEmpty
    if hasValue, hasOnlyDigits { hasOnlyDigits = record[index].allSatisfy { $0 &- 48 < 10 } }
    if hasValue, seen.insert(StableHash.hash(Array(record[index]))).inserted { return }
    isUnique = false
    seen = []
    guard isRequested else { return }
    throw .file(
      line: record.line,
      hasValue ? "another row has the key '\(record.text(index))'" : "the key has no value",
      hint: "`key=none` numbers the rows.")
  }
}
