import EngineAPI

/// Accumulates the evidence for a column's type over all of its cells.
struct ColumnSurvey {
  /// Outliers are reported if at most one cell in this many is an outlier.
  private static let outlierRatio = 10
  private static let amountSampleCount = 100

  private(set) var valueCount = 0
  /// The types that fit all cells except the outliers; nil before the first value.
  private(set) var candidates: TypeCandidates?
  /// The types that the cells would have if they were not explicitly marked as text.
  private(set) var textCandidates: TypeCandidates?
  /// The first cell that can be parsed in two ways, as a number or as a date.
  private(set) var ambiguous: String?
  var doubts = Doubts()
  private var outlierCount = 0
  /// The first outlier: a cell that can only be text, or shares no type with the earlier cells.
  private(set) var firstOutlier: (line: Int, text: String)?
  /// Whether all outliers have the same text, which then probably marks a missing value.
  private var hasSingleOutlierText = true
  /// Whether all outliers are amounts, such as `$5`. The first ``amountSampleCount`` are checked.
  private(set) var hasOnlyAmountOutliers = true
  /// The first ``MissingValueWord``, and whether it was written without quotes.
  private(set) var placeholder: (text: String, isBare: Bool)?
  /// Whether placeholders count as values instead of NULL, which makes the column text.
  var keepsPlaceholders = false
  /// Whether a cell is JSON and nothing else, such as an array. Only then can the column be JSON.
  private var hasStructure = false
  private var hasNested = false
  /// Whether a cell is an explicit empty string. If all cells are strings, the column then stays
  /// text even if the others are dates.
  private var hasEmptyText = false
  private var hasOnlyTexts = true
  /// The boolean words seen. Both are required, so that a column of only `f` stays text.
  private var booleansSeen: (hasTrue: Bool, hasFalse: Bool) = (false, false)

  mutating func add(_ record: Record, _ index: Int, _ classifier: inout CellClassifier) {
    record.bytes.withUnsafeBufferPointer {
      add(record.cell(index, in: $0), of: record, index, &classifier)
    }
  }

  /// - Parameter cell: the text of the record's cell at `index`.
  mutating func add(
    _ cell: UnsafeBufferPointer<UInt8>, of record: Record, _ index: Int,
    _ classifier: inout CellClassifier
  ) {
    let form = record.form(index)
    guard form != .missing else { return }
    valueCount += 1
    // An empty string counts as NULL unless the column is text.
    if form == .text, cell.isEmpty {
      hasEmptyText = true
      return
    }
    if MissingValueWord.matches(cell) {
      placeholder = placeholder ?? (record.text(index), form == .plain)
      return
    }
    if form != .text { hasOnlyTexts = false }
    if form == .json { hasNested = true }
    let plain = form == .json ? [] : classifier.candidates(of: cell)
    let own = plain.restricted(to: form, of: cell)
    textCandidates = form == .text ? textCandidates?.intersection(plain) ?? plain : []
    if !own.isEmpty, form == .plain || form == .quoted { doubts.add(cell, own) }
    if own == .json { hasStructure = true }
    if own == .tf || own == .yesNo {
      let isTrue = cell.first.map { $0 | 0x20 == 116 || $0 | 0x20 == 121 } ?? false
      if isTrue { booleansSeen.hasTrue = true } else { booleansSeen.hasFalse = true }
    }
    if ColumnConverter.isAmbiguousNumber(own) || ColumnConverter.isAmbiguousDate(own),
      ambiguous == nil
    {
      ambiguous = record.text(index)
    }
    let common = candidates?.intersection(own) ?? own
    // `tight` and `narrow` are only qualifiers, not types.
    if common.subtracting([.tight, .narrow]).isEmpty {
      outlierCount += 1
      if outlierCount == 1 { firstOutlier = (record.line, String(record.text(index).prefix(30))) }
      if hasOnlyAmountOutliers, outlierCount <= Self.amountSampleCount {
        hasOnlyAmountOutliers = NumberText.isAmount(record[index])
      }
      hasSingleOutlierText =
        hasSingleOutlierText && firstOutlier?.text.utf8.elementsEqual(cell) == true
    } else {
      candidates = common
    }
  }

  /// The types that fit every cell; empty if only text does, and nil if there are no values.
  var commonCandidates: TypeCandidates? {
    guard valueCount > 0 else { return nil }
    let isText =
      hasEmptyText && hasOnlyTexts || placeholder != nil && (hasOnlyTexts || keepsPlaceholders)
    if outlierCount > 0 || candidates == nil || isText { return hasNested ? .json : [] }
    var result = candidates ?? []
    if result.subtracting([.tight, .narrow]) == .json {
      return hasNested || hasStructure && placeholder == nil ? .json : []
    }
    if result.intersection([.tf, .yesNo]) != [], !booleansSeen.hasTrue || !booleansSeen.hasFalse {
      result.subtract([.tf, .yesNo])
    }
    return result
  }

  /// The line of the column's only outlier; nil unless there is exactly one.
  var outlierLine: Int? { outlierCount == 1 && valueCount > 2 ? firstOutlier?.line : nil }

  /// The column's types if its few outliers are ignored; nil if there are none or too many.
  var candidatesWithoutOutliers: TypeCandidates? {
    let areFew =
      outlierCount * Self.outlierRatio <= valueCount || hasSingleOutlierText && valueCount > 2
    return outlierCount > 0 && areFew ? candidates : nil
  }
}
