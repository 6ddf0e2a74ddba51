import EngineAPI

/// Draws a load's intervals as rows of bars over one time axis.
///
///     ok       ▇▇▇▇▇▇▇▇··········█▇▇▇▇▇▇ 750 (█ 57/s)
///     waiting  ········▁▂▃▃▄▅▆▆▇█······· 0 (█ 500)
///     time     |0 s      |10 s     |20 s
///                      ✗ stop n1 ★ n2
struct LoadChart {
  private typealias Interval = LoadViewModel.Interval

  /// What follows each row's bars. The raw value is its width.
  enum Totals: Int {
    case none = 0
    case brief = 12
    case withScale = 21
  }

  /// One quantity over time.
  private struct Series {
    let label: String
    let total: FigureText
    /// What a full bar stands for.
    let top: String
    let bars: [Bar]
    /// Whether it shows a harm that has occurred on some side.
    var isHarm = false
  }

  private static let blocks = Array(" ▁▂▃▄▅▆▇█")
  /// The least distance between two labels of the time axis.
  private static let tickColumns = 6

  private let view: LoadViewModel
  /// This view and those that share its scales.
  private let all: [LoadViewModel]
  private let columns: Int
  private let totals: Totals
  private let longestQueue: Int
  private let intervalsPerColumn: Int
  /// The number of columns that have scrolled out to the left.
  private let firstColumn: Int
  private var cells: [(sum: Interval, milliseconds: Int)] = []

  /// - Parameter width: the columns for the labels, the bars and the totals.
  init(_ view: LoadViewModel, width: Int, peers: [LoadViewModel], totals: Totals) {
    let all = peers + [view]
    let labelColumns = (view.gauges.map(\.label) + ["waiting"]).map(\.count).max() ?? 0
    let columns = max(8, width - labelColumns - 2 - totals.rawValue)
    self.totals = totals
    longestQueue = max(view.rate, all.flatMap(\.intervals).map(\.waiting).max() ?? 0)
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
      sum.stale += interval.stale
      sum.retried += interval.retried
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

  /// All rows.
  /// - Parameter height: the number of lines for the acknowledged requests.
  func notes(height: Int) -> [FigureNote] {
    series.flatMap { notes(of: $0, height: $0.label == "ok" ? height : 1) }
      + [FigureNote("time", FigureText(axis, .dim))] + markLines.map { FigureNote("", $0) }
  }

  /// Exactly this many lines, and the same rows for all views that share the scales. The
  /// acknowledged requests, the harms and the faults come first.
  func notes(fitting rowCount: Int) -> [FigureNote] {
    let series = series
    let harms = series.filter(\.isHarm).map(\.label)
    // Before any harm, the row that would show the first one is there.
    let first = harms.isEmpty ? ["errors"] : []
    let others = series.map(\.label).filter { $0 != "ok" && !(harms + first).contains($0) }
    let markCount = min(3, ((all.map(\.marks.count).max() ?? 0) + 1) / 2)
    // Each mention is one line. The parts of a list keep their order of importance.
    let requests: [[String]] = [
      ["ok"], Array(harms.prefix(2)), ["marks"], Array(harms.dropFirst(2)), ["time"],
      first, ["ok"],
      markCount > 1 ? ["marks"] : [], others, ["ok"], harms, markCount > 2 ? ["marks"] : [],
      ["ok"], harms, ["ok", "ok"],
    ]
    let granted = requests.joined().prefix(max(1, rowCount))
    func height(_ label: String) -> Int { granted.count { $0 == label } }
    let marks = (markLines + ["", "", ""]).prefix(height("marks")).map { FigureNote("", $0) }
    let lines =
      series.flatMap { notes(of: $0, height: height($0.label)) }
      + (height("time") > 0 ? [FigureNote("time", FigureText(axis, .dim))] : []) + marks
    // The bars begin in the same column whichever rows are shown.
    let padded = lines.map { note in
      FigureNote(
        note.label + String(repeating: " ", count: max(0, 7 - note.label.count)), note.text)
    }
    return padded + Array(repeating: FigureNote("", ""), count: max(0, rowCount - padded.count))
  }

  private func notes(of series: Series, height: Int) -> [FigureNote] {
    (0..<height).reversed().map { row in
      var text = line(series.bars, row: row, of: height)
      if totals != .none, row == 0 {
        text.append(String(repeating: " ", count: columns - series.bars.count + 1))
        text.append(series.total)
        if totals == .withScale { text.append(" (█ \(series.top))", .dim) }
      }
      return FigureNote(row == 0 ? series.label : "", text)
    }
  }

  private var series: [Series] {
    var found = view.gauges.map {
      Series(label: $0.label, total: "\($0.text)", top: $0.peakText, bars: bars(of: $0))
    }
    found.append(
      Series(
        label: "ok", total: "\(view.acknowledged, .good)", top: topRate,
        bars: cells.map {
          (share(of: $0.sum.acknowledged, in: $0.milliseconds), $0.sum.lost > 0 ? .bad : .good)
        }))
    found += [
      rate("lost", .bad, total: \.lost, \.lost),
      rate("stale", .warning, total: { $0.staleReads ?? 0 }, \.stale),
    ].filter(\.isHarm)
    found.append(rate("errors", .bad, total: \.failed, \.failed))
    if all.contains(where: { $0.retried > 0 }) { found.append(retries) }
    found.append(waiting)
    return all.contains { $0.p99Milliseconds > 0 } ? found + [latency] : found
  }

  private func rate(
    _ label: String, _ role: Figure.Role, total: (LoadViewModel) -> Int, _ count: (Interval) -> Int
  ) -> Series {
    Series(
      label: label, total: "\(total(view), total(view) > 0 ? role : .dim)", top: topRate,
      bars: cells.map { Bar(share(of: count($0.sum), in: $0.milliseconds), role) },
      isHarm: all.contains { total($0) > 0 })
  }

  private var retries: Series {
    let rates = all.flatMap(\.intervals).map { $0.retried * 1000 / view.intervalMilliseconds }
    let top = max(view.rate, rates.max() ?? 0)
    return Series(
      label: "retries", total: "\(view.retried, .warning)", top: "\(top)/s",
      bars: cells.map {
        (Double($0.sum.retried * 1000) / Double(top * max(1, $0.milliseconds)), .warning)
      }, isHarm: true)
  }

  private var waiting: Series {
    let peak = view.intervals.map(\.waiting).max() ?? 0
    let total: FigureText =
      totals == .brief && peak > 1
      ? "\("peak", .dim) \(peak, .warning)" : "\(view.waiting, view.waiting > 1 ? .warning : .dim)"
    return Series(
      label: "waiting", total: total, top: "\(longestQueue)",
      bars: cells.map {
        ($0.sum.waiting > 1 ? Double($0.sum.waiting) / Double(longestQueue) : 0, .warning)
      }, isHarm: all.contains { $0.intervals.contains { $0.waiting > max(1, view.rate / 4) } })
  }

  private var latency: Series {
    let bars = cells.map { sum, _ -> Bar in
      // Each level is four times the one below, from 1 ms to over 4 s.
      let bits = Int.bitWidth - (sum.slowestMicroseconds / 1000).leadingZeroBitCount
      return (sum.acknowledged == 0 ? 0 : Double((bits + 3) / 2) / 8, .accent)
    }
    return Series(
      label: "latency", total: "\("p99", .dim) \(LoadViewModel.text(view.p99Milliseconds))",
      top: "4 s+", bars: bars)
  }

  private var columnMilliseconds: Int { view.intervalMilliseconds * intervalsPerColumn }

  var scaleText: String {
    "█ is \(topRate), \(longestQueue) waiting, or 4 s of latency on a log scale"
  }

  /// The rate of a full bar.
  private var topRate: String { "\((view.rate * 8 + 6) / 7)/s" }

  /// Labels at round times, each beginning under its column.
  private var axis: String {
    let least = Self.tickColumns * columnMilliseconds
    let step = [2, 5, 10, 15, 20, 30, 60].map { $0 * 1000 }.first { $0 >= least } ?? 120_000
    let first = (firstColumn * columnMilliseconds + step - 1) / step * step
    var text = ""
    for time in stride(from: first, to: (firstColumn + columns) * columnMilliseconds, by: step) {
      let (column, label) = (time / columnMilliseconds - firstColumn, "|\(time / 1000) s")
      guard column >= text.count + (text.isEmpty ? 0 : 1), column + label.count <= columns else {
        continue
      }
      text += String(repeating: " ", count: column - text.count) + label
    }
    return text
  }

  /// The largest sample of each column. A column without one repeats a sample of the last 2 s.
  private func bars(of gauge: LoadViewModel.GaugeRow) -> [Bar] {
    let length = LoadViewModel.GaugeRow.intervalMilliseconds
    let peak = Double(max(1, gauge.values.compactMap(\.self).max() ?? 0))
    func sample(_ interval: Int) -> Int? {
      let index = gauge.values.count - 1 - (gauge.lastInterval - interval)
      return gauge.values.indices.contains(index) ? gauge.values[index] : nil
    }
    return cells.indices.map { column in
      let start = (firstColumn + column) * columnMilliseconds
      let own = start / length...(start + columnMilliseconds - 1) / length
      let value =
        own.compactMap(sample).max()
        ?? (1...4).lazy.compactMap { sample(own.lowerBound - $0) }.first
      return (value.map { Double($0) / peak } ?? -1, .accent)
    }
  }

  /// A negative fraction stands for an unknown value.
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
      let glyph =
        level == 0 && row == 0 && bar.fraction >= 0
        ? "·" : Self.blocks[max(0, min(8, level - 8 * row))]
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
      let number = mark.milliseconds / columnMilliseconds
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
