import EngineAPI

/// Draws a load's intervals as rows of bars over one time axis.
///
///     ok       ▇▇▇▇▇▇▇▇··········█▇▇▇▇▇▇
///     waiting  ········▁▂▃▃▄▅▆▆▇█·······
///                      ✗ stop n1 ★ n2
struct LoadChart {
  private typealias Interval = LoadViewModel.Interval

  private static let blocks = Array(" ▁▂▃▄▅▆▇█")

  private let view: LoadViewModel
  /// This view and those that share its scales.
  private let all: [LoadViewModel]
  private let columns: Int
  private let intervalsPerColumn: Int
  /// The number of columns that have scrolled out to the left.
  private let firstColumn: Int
  private var cells: [(sum: Interval, milliseconds: Int)] = []

  init(_ view: LoadViewModel, columns: Int, peers: [LoadViewModel]) {
    let all = peers + [view]
    let count = all.map(\.intervals.count).max() ?? 0
    // A column without an arrival would look like an outage.
    let least = max((count + columns - 1) / columns, (3 + view.rate) / view.rate)
    let size = [1, 2, 3, 4, 6, 8, 10, 12, 16].first { $0 >= least } ?? least
    let end = view.firstInterval + view.intervals.count
    (self.view, self.all, self.columns, intervalsPerColumn) = (view, all, columns, size)
    firstColumn = max(view.firstInterval / size, (end - 1) / size + 1 - columns)
    for (number, interval) in zip(view.firstInterval..., view.intervals) {
      let column = number / size - firstColumn
      guard column >= 0 else { continue }
      if column == cells.count { cells.append((Interval(), 0)) }
      var (sum, milliseconds) = cells[column]
      sum.acknowledged += interval.acknowledged
      sum.failed += interval.failed
      sum.lost += interval.lost
      sum.waiting = max(sum.waiting, interval.waiting)
      sum.slowestMicroseconds = max(sum.slowestMicroseconds, interval.slowestMicroseconds)
      milliseconds += min(
        view.intervalMilliseconds, view.elapsedMilliseconds - number * view.intervalMilliseconds)
      cells[column] = (sum, milliseconds)
    }
    // A column that has only just begun is not an outage.
    if let (sum, milliseconds) = cells.last, milliseconds < size * view.intervalMilliseconds,
      sum.acknowledged + sum.failed == 0, sum.waiting <= 1
    {
      cells.removeLast()
    }
  }

  /// - Parameter height: the number of lines for the acknowledged requests.
  func notes(height: Int, hasTotals: Bool) -> [FigureNote] {
    var notes: [FigureNote] = []
    func add(_ label: String, _ total: FigureText, height: Int = 1, _ bar: (Interval, Int) -> Bar) {
      let bars = cells.map { bar($0.sum, $0.milliseconds) }
      for row in (0..<height).reversed() {
        var text = line(bars, row: row, of: height)
        if hasTotals, row == 0 {
          text.append(String(repeating: " ", count: columns - bars.count + 1))
          text.append(total)
        }
        notes.append(FigureNote(row == 0 ? label : "", text))
      }
    }
    add("ok", "\(view.acknowledged, .good)", height: height) {
      (share(of: $0.acknowledged, in: $1), $0.lost > 0 ? .bad : .good)
    }
    if all.contains(where: { $0.lost > 0 }) {
      add("lost", "\(view.lost, .bad)") { (share(of: $0.lost, in: $1), .bad) }
    }
    add("errors", "\(view.failed, view.failed > 0 ? .bad : .dim)") {
      (share(of: $0.failed, in: $1), .bad)
    }
    let longestQueue = max(view.rate, all.flatMap(\.intervals).map(\.waiting).max() ?? 0)
    add("waiting", "\(view.waiting, view.waiting > 1 ? .warning : .dim)") { sum, _ in
      (sum.waiting > 1 ? Double(sum.waiting) / Double(longestQueue) : 0, .warning)
    }
    if all.contains(where: { $0.p99Milliseconds > 0 }) {
      add("latency", "\("p99", .dim) \(LoadViewModel.text(view.p99Milliseconds))") { sum, _ in
        // Each level is four times the one below, from 1 ms to over 4 s.
        let bits = Int.bitWidth - (sum.slowestMicroseconds / 1000).leadingZeroBitCount
        return (sum.acknowledged == 0 ? 0 : Double((bits + 3) / 2) / 8, .accent)
      }
    }
    return notes + markLines.map { FigureNote("", $0) }
  }

  private typealias Bar = (fraction: Double, role: Figure.Role)

  /// The offered rate fills seven eighths of a row, which leaves room to show a catch-up.
  private func share(of count: Int, in milliseconds: Int) -> Double {
    guard count > 0 else { return 0 }
    let expected = Double(view.rate * max(1, milliseconds)) / 1000
    // A column holds a whole number of requests, which must not look like jitter.
    return 0.875 * (abs(Double(count) - expected) <= 1 ? 1 : Double(count) / expected)
  }

  private func line(_ bars: [Bar], row: Int, of height: Int) -> FigureText {
    var runs: [(text: String, role: Figure.Role)] = []
    for bar in bars {
      let level =
        bar.fraction > 0 ? max(1, Int(min(1, bar.fraction) * Double(8 * height) + 0.5)) : 0
      let glyph = level == 0 && row == 0 ? "·" : Self.blocks[max(0, min(8, level - 8 * row))]
      let role = level == 0 ? .dim : bar.role
      if runs.last?.role != role { runs.append(("", role)) }
      runs[runs.count - 1].text.append(glyph)
    }
    return FigureText(joining: runs.map { FigureText($0.text, $0.role) }, separator: "")
  }

  /// The marks under their columns, on up to three lines.
  private var markLines: [FigureText] {
    var lines: [(text: FigureText, width: Int)] = []
    for mark in view.marks {
      let number = mark.milliseconds / (view.intervalMilliseconds * intervalsPerColumn)
      let column = min(number - firstColumn, columns - 1)
      let (symbol, role): (String, Figure.Role) =
        switch mark.kind {
        case .fault: ("✗", .bad)
        case .repair: ("✓", .good)
        case .failover: ("★", .accent)
        }
      let fits = column + mark.text.count + 2 <= columns
      let label = fits ? "\(symbol) \(mark.text)" : "\(mark.text) \(symbol)"
      let start = fits ? column : column + 1 - label.count
      let index = lines.firstIndex { $0.width < start } ?? lines.count
      guard start >= 0, index < 3 else { continue }
      if index == lines.count { lines.append(("", 0)) }
      let padding = String(repeating: " ", count: start - lines[index].width)
      lines[index] = ("\(lines[index].text)\(padding)\(label, role)", start + label.count)
    }
    return lines.map(\.text)
  }
}
