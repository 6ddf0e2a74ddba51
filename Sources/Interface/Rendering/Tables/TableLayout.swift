/// The width of each table column, and the number of columns shown.
///
/// On a terminal, a table is never wider than the screen. Text columns are narrowed first, starting
/// with the widest; numeric columns never are. If that is not enough, trailing columns are hidden.
struct TableLayout: Equatable {
  /// The widths of the visible columns, from left to right.
  private(set) var widths: [Int]
  let columnCount: Int
  /// Whether any column is narrower than its content.
  private(set) var truncatesText = false

  /// The minimum width of a narrowed column, unless its natural width is smaller.
  static let shortenedColumnsMin = 8

  var hiddenCount: Int { columnCount - widths.count }

  /// - Parameters:
  ///   - natural: the width of each column's widest cell or heading.
  ///   - isShortenable: whether a column may be narrower than that.
  ///   - limit: the maximum width of the whole table; nil for no limit.
  ///   - edge: the combined width of the left and right borders.
  ///   - separator: the width of the gap between adjacent columns.
  init(natural: [Int], isShortenable: [Bool], limit: Int?, edge: Int, separator: Int) {
    columnCount = natural.count
    widths = natural
    guard let limit else { return }
    func total(_ widths: [Int]) -> Int {
      widths.reduce(0, +) + edge + separator * max(0, widths.count - 1)
    }
    if total(natural) <= limit { return }
    let floors = zip(natural, isShortenable).map { width, isShortenable in
      isShortenable ? min(width, Self.shortenedColumnsMin) : width
    }
    var shown = natural.count
    // Hidden columns are indicated by a one-character column after the last visible one.
    while shown > 1, total(floors.prefix(shown) + (shown < natural.count ? [1] : [])) > limit {
      shown -= 1
    }
    let mark = shown < natural.count ? separator + 1 : 0
    widths = Array(natural.prefix(shown))
    let room = limit - edge - separator * (shown - 1) - mark
    widths = Self.shortened(widths, floors: Array(floors.prefix(shown)), to: room)
    truncatesText = zip(widths, natural).contains { $0 < $1 }
  }

  /// Narrows the widest columns until all fit, but not below their floors. A single column ignores
  /// its floor.
  private static func shortened(_ natural: [Int], floors: [Int], to room: Int) -> [Int] {
    if natural.count == 1 { return [max(1, min(natural[0], room))] }
    var low = 1
    var high = natural.max() ?? 1
    func widths(cap: Int) -> [Int] { zip(natural, floors).map { min($0, max(cap, $1)) } }
    while low < high {
      let middle = (low + high + 1) / 2
      if widths(cap: middle).reduce(0, +) <= room { low = middle } else { high = middle - 1 }
    }
    var result = widths(cap: low)
    // Distribute the leftover width to the first columns that can use it.
    var rest = room - result.reduce(0, +)
    for index in result.indices where rest > 0 && result[index] < natural[index] {
      result[index] += 1
      rest -= 1
    }
    return result
  }
}
