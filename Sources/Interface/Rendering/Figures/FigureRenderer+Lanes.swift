import EngineAPI

extension FigureRenderer {
  /// Draws one line per lane, with its points and intervals, and labels where they fit.
  ///
  ///     A  ├┣━━━━━━━ W v2 ━━━━━━━┫·····················┤
  ///     n1 ├──●v2·······●ack···························┤
  func lines(of lanes: [Lane]) -> [StyledLine] {
    let names = lanes.map { VisibleText.line($0.name) }
    let nameMax = names.reduce(0) { max($0, TextWidth.columns(of: $1)) }
    let nameColumns = min(nameMax, width / 3)
    let notes = lanes.map { StyledLine($0.note) }
    let noteMax = notes.map(\.columns).max() ?? 0
    let noteColumns = noteMax == 0 ? 0 : min(noteMax + 1, width / 3)
    let count = max(8, width - nameColumns - noteColumns - 3)
    return lanes.indices.flatMap { index in
      let isBlank = lanes[index].background == .blank
      var line = StyledLine(
        TextWidth.fitting(names[index], columns: nameColumns, ellipsis: glyphs.ellipsis))
      line.pad(toColumns: nameColumns + 1)
      line.append(isBlank ? " " : glyphs.laneStart, .dim)
      line.append(cells(of: lanes[index], count: count))
      line.append(isBlank ? " " : glyphs.laneEnd, .dim)
      guard notes[index].columns > 0 else { return [line] }
      guard notes[index].columns < noteColumns else {
        return [line]
          + notes[index].indented(by: nameColumns + 2).wrapped(to: width, hanging: nameColumns + 2)
      }
      line.append(notes[index].indented(by: 1))
      return [line]
    }
  }

  private func cells(of lane: Lane, count: Int) -> StyledLine {
    let empty =
      switch lane.background {
      case .dots: glyphs.lane
      case .line: glyphs.rule
      case .blank: " "
      }
    var track = Track(count: count, empty: empty)
    let marks = lane.marks.sorted { $0.start < $1.start }
    let spans = marks.map { mark in
      let first = Track.cell(mark.start, of: count)
      return first...max(first, Track.cell(mark.end, of: count))
    }
    for (mark, span) in zip(marks, spans) { draw(mark, over: span, on: &track) }
    var free = 0
    for (index, mark) in marks.enumerated() {
      let next = index + 1 < marks.count ? spans[index + 1].lowerBound : count
      free = label(mark, over: spans[index], between: min(free, next)..<next, on: &track)
    }
    return track.line
  }

  private func draw(_ mark: Lane.Mark, over span: ClosedRange<Int>, on track: inout Track) {
    let (start, middle, end) =
      switch mark.shape {
      case .interval where span.count == 1: (glyphs.point, "", glyphs.point)
      case .interval: (glyphs.stretchStart, glyphs.stretch, glyphs.stretchEnd)
      case .arrow: ("├", "─", "▶")
      case .lost: ("├", "─", "╳")
      case .range: ("[", "═", span.count == 1 ? "│" : "]")
      case .solid: ("█", "█", "█")
      case .shaded: ("▒", "▒", "▒")
      case .pointer: ("─", "─", "▲")
      case .label: ("", "", "")
      }
    guard !end.isEmpty else { return }
    for cell in span { track.put(cell == span.lowerBound ? start : middle, at: cell, mark.role) }
    track.put(end, at: span.upperBound, mark.role)
  }

  /// Writes a mark's label inside the mark if it fits there, and otherwise on the side that has
  /// more room.
  /// - Parameter gap: the cells between the previous mark's label and the next mark.
  /// - Returns: the first cell after the mark and its label.
  private func label(
    _ mark: Lane.Mark, over span: ClosedRange<Int>, between gap: Range<Int>, on track: inout Track
  ) -> Int {
    var text = VisibleText.line(mark.label)
    let isBare = mark.shape == .label
    let inside = span.lowerBound + 1..<max(span.lowerBound + 1, span.upperBound)
    let endText = VisibleText.line(mark.endLabel)
    let endColumns = TextWidth.columns(of: endText)
    if endColumns > 0, TextWidth.columns(of: text) + endColumns < inside.count {
      let room = inside.upperBound - endColumns..<inside.upperBound
      track.put(label: endText, in: room, mark.role, glyphs.ellipsis)
    } else if endColumns > 0, endText != text {
      text += glyphs.ellipsis + endText
    }
    let columns = TextWidth.columns(of: text)
    let end = isBare ? span.lowerBound : span.upperBound + 1
    let after = end..<max(end, gap.upperBound)
    let beforeEnd = span.lowerBound + (isBare ? 1 : 0)
    let before = min(beforeEnd, max(gap.lowerBound, beforeEnd - columns))..<beforeEnd
    let isMessage = [.arrow, .lost, .pointer].contains(mark.shape)
    let rooms = isMessage ? [after, inside, before] : [inside, after, before]
    let room = rooms.first { $0.count >= columns } ?? rooms.max { $0.count < $1.count } ?? after
    // Never truncate an axis label: a partial number would be misread.
    if !isBare || room.count >= columns {
      track.put(label: text, in: room, mark.role, glyphs.ellipsis)
    }
    return room == after ? min(after.upperBound, end + columns) + (isBare ? 1 : 0) : end
  }
}

/// A row of single-column cells that can be written in any order.
struct Track {
  private var cells: [StyledLine.Piece]

  init(count: Int, empty: String) {
    cells = [StyledLine.Piece](
      repeating: StyledLine.Piece(text: empty, role: .dim), count: max(0, count))
  }

  /// The index of the cell at a relative position between 0 and 1.
  static func cell(_ position: Double, of count: Int) -> Int {
    guard position > 0 else { return 0 }
    return position >= 1 ? max(0, count - 1) : min(count - 1, Int(position * Double(count)))
  }

  mutating func put(_ glyph: String, at index: Int, _ role: Figure.Role) {
    guard cells.indices.contains(index) else { return }
    cells[index] = StyledLine.Piece(text: glyph, role: role)
  }

  /// Writes a label, truncated to `room`. Writes nothing if only the ellipsis would fit.
  mutating func put(
    label: String, in room: Range<Int>, _ role: Figure.Role, _ ellipsis: String
  ) {
    let room = room.clamped(to: 0..<cells.count)
    let text = TextWidth.fitting(label, columns: room.count, ellipsis: ellipsis)
    guard text != ellipsis else { return }
    var index = room.lowerBound
    for character in text.flatMap(TextWidth.cellCharacters) {
      let width = TextWidth.columns(of: character)
      guard width > 0, index < room.upperBound else { continue }
      cells[index] = StyledLine.Piece(text: String(character), role: role)
      // A wide character also covers the next cell.
      if width == 2, index + 1 < cells.count {
        cells[index + 1] = StyledLine.Piece(text: "", role: role)
      }
      index += width
    }
  }

  var line: StyledLine {
    var line = StyledLine()
    for cell in cells { line.append(cell.text, cell.role) }
    return line
  }
}
