import EngineAPI

/// What all cells of a column have in common.
struct ColumnSurvey {
  /// Fewer cells than one in so many that are unlike all others are worth a word.
  private static let oddShare = 10
  private static let amountSampleCount = 100

  private(set) var valueCount = 0
  /// Of the cells that agree with each other; nil before the first.
  private(set) var readings: TypeCandidates?
  /// What texts might mean, were they no texts.
  private(set) var textReadings: TypeCandidates?
  /// The first cell whose digits can be read in two ways.
  private(set) var ambiguous: String?
  private var oddCount = 0
  /// The first cell that is unlike those before it, or is text and nothing else.
  private(set) var odd: (line: Int, text: String)?
  /// All such cells have the same text, so it probably stands for a missing value.
  private var hasOneOddText = true
  /// All such cells are amounts, such as `$5`. The first ``amountSampleCount`` are checked.
  private(set) var hasOnlyOddAmounts = true
  /// The first ``MissingValueWord``, and whether it was written without quotes.
  private(set) var placeholder: (text: String, isBare: Bool)?
  /// Placeholders are values, which makes the column text.
  var keepsPlaceholders = false
  /// An array or an object was there: only then numbers and texts may be JSON.
  private var hasStructure = false
  private var hasNested = false
  /// With nothing but texts an empty one is a text, too, even if all others say dates.
  private var hasEmptyText = false
  private var hasOnlyTexts = true
  /// Truth values are told by both, so that a column of `f` alone stays text.
  private var words: (hasTrue: Bool, hasFalse: Bool) = (false, false)

  mutating func add(_ record: Record, _ index: Int, _ classifier: inout CellClassifier) {
    let form = record.form(index)
    guard form != .missing else { return }
    valueCount += 1
    // An empty text is no value where the others are no texts.
    if form == .text, record[index].isEmpty {
      hasEmptyText = true
      return
    }
    if MissingValueWord.matches(record[index]) {
      placeholder = placeholder ?? (record.text(index), form == .plain)
      return
    }
    if form != .text { hasOnlyTexts = false }
    if form == .json { hasNested = true }
    let own = classifier.readings(of: record, index)
    if form == .text {
      let plain = classifier.readings(of: record[index])
      textReadings = textReadings?.intersection(plain) ?? plain
    } else {
      textReadings = []
    }
    if own == .json { hasStructure = true }
    if own == .tf || own == .yesNo {
      let isTrue = record[index].first.map { $0 | 0x20 == 116 || $0 | 0x20 == 121 } ?? false
      if isTrue { words.hasTrue = true } else { words.hasFalse = true }
    }
    if ambiguous == nil,
      ColumnReading.isAmbiguousNumber(own) || ColumnReading.isAmbiguousDate(own)
    {
      ambiguous = record.text(index)
    }
    let common = readings?.intersection(own) ?? own
    // `tight` alone is no meaning.
    if common.subtracting([.tight, .narrow]).isEmpty {
      oddCount += 1
      if odd == nil { odd = (record.line, String(record.text(index).prefix(30))) }
      if hasOnlyOddAmounts, oddCount <= Self.amountSampleCount {
        hasOnlyOddAmounts = NumberText.isAmount(record[index])
      }
      hasOneOddText = hasOneOddText && odd?.text.utf8.elementsEqual(record[index]) == true
    } else {
      readings = common
    }
  }

  /// What all cells may mean; empty if that is nothing but text, nil if there are none.
  var commonReadings: TypeCandidates? {
    guard valueCount > 0 else { return nil }
    let isText =
      hasEmptyText && hasOnlyTexts || placeholder != nil && (hasOnlyTexts || keepsPlaceholders)
    if oddCount > 0 || readings == nil || isText { return hasNested ? .json : [] }
    var result = readings ?? []
    if result.subtracting([.tight, .narrow]) == .json {
      return hasNested || hasStructure && placeholder == nil ? .json : []
    }
    if result.intersection([.tf, .yesNo]) != [], !words.hasTrue || !words.hasFalse {
      result.subtract([.tf, .yesNo])
    }
    return result
  }

  /// The line of the only cell that is unlike the others; nil if there is none, or more than one.
  var oddLine: Int? { oddCount == 1 && valueCount > 2 ? odd?.line : nil }

  /// What the column would be but for a few cells; nil if there are none, or many.
  var nearlyReadings: TypeCandidates? {
    let areFew = oddCount * Self.oddShare <= valueCount || hasOneOddText && valueCount > 2
    return oddCount > 0 && areFew ? readings : nil
  }
}
