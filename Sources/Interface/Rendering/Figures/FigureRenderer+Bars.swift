import EngineAPI

extension FigureRenderer {
  /// Draws one bar per line, all of equal length, each followed by its text.
  ///
  ///     mem   ▕███████████████████·····▏ 3.1/4.0 KiB
  ///     log   ▕████████▒▒▒▒············▏ 1.2 KiB, 0.4 not synced
  func lines(of bars: [Bar]) -> [StyledLine] {
    let labels = bars.map { VisibleText.line($0.label) }
    let texts = bars.map { VisibleText.line($0.text) }
    let labelMax = labels.reduce(0) { max($0, TextWidth.columns(of: $1)) }
    let textMax = texts.reduce(0) { max($0, TextWidth.columns(of: $1)) }
    let labelColumns = min(labelMax, width / 3)
    // Reserve four columns for the two end caps and a space on each side.
    let barColumns = min(max(24, width / 3), max(8, width - labelColumns - textMax - 4))
    let barGlyphs = BarGlyphs(usesASCII: glyphs.usesASCII)
    return bars.indices.flatMap { index in
      // A label that is too long for its column gets lines of its own.
      let isLong = TextWidth.columns(of: labels[index]) > labelColumns
      var line = StyledLine(isLong ? "" : labels[index])
      line.pad(toColumns: labelColumns + 1)
      let bar = barGlyphs.bar(
        fraction: bars[index].fraction, secondFraction: bars[index].secondFraction,
        columns: barColumns, bars[index].role)
      line.append(bar)
      line.append(" " + texts[index])
      return (isLong ? wrapped(labels[index]) : [])
        + line.wrapped(to: width, hanging: labelColumns + 1)
    }
  }
}
