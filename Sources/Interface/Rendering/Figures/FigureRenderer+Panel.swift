import EngineAPI

extension FigureRenderer {
  /// Draws a panel: a title line, the body indented by one column, and the conclusion.
  ///
  ///     ─ wal ─ kv:db0 ───────────────── 3 records · 120 B · synced ─
  ///      …
  ///      so: if the power fails now, nothing is lost
  func lines(of panel: Figure.Panel) -> [StyledLine] {
    let inner = narrowed(by: 1)
    return [title(of: panel)]
      + (inner.body(of: panel) + inner.conclusion(of: panel)).map { $0.indented(by: 1) }
  }

  func body(of panel: Figure.Panel) -> [StyledLine] { colored(lines(of: panel.body), panel) }

  func conclusion(of panel: Figure.Panel) -> [StyledLine] {
    panel.consequence.isEmpty
      ? [] : colored(wrapped("so: \(panel.consequence)", hanging: 4), panel)
  }

  private func colored(_ lines: [StyledLine], _ panel: Figure.Panel) -> [StyledLine] {
    let participants = Set(panel.participants)
    return participants.isEmpty ? lines : lines.map { $0.coloring(participants: participants) }
  }

  private func title(of panel: Figure.Panel) -> StyledLine {
    let rule = glyphs.rule
    var line = StyledLine("\(rule) ", .dim)
    line.append(VisibleText.line(panel.title), .accent)
    if !panel.subject.isEmpty {
      line.append(" \(rule) ", .dim)
      line.append(VisibleText.line(panel.subject))
    }
    line.append(" ")
    // Facts that do not fit are dropped from the left, because the state comes last.
    var facts = panel.facts.map { VisibleText.line($0) }
    func columns() -> Int {
      facts.isEmpty ? 1 : TextWidth.columns(of: facts.joined(separator: glyphs.separator)) + 4
    }
    while !facts.isEmpty && line.columns + columns() > width { facts.removeFirst() }
    let count = max(0, width - line.columns - (facts.isEmpty ? 0 : columns() - 1))
    line.append(String(repeating: rule, count: count), .dim)
    if !facts.isEmpty {
      line.append(" \(facts.joined(separator: glyphs.separator)) ")
      line.append(rule, .dim)
    }
    return line
  }
}
