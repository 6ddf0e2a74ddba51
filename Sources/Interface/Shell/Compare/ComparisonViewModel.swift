import EngineAPI

/// The same steps under several settings, with a verdict for each setting.
struct ComparisonViewModel: ViewModel, CustomReflectable {
  /// A statement or command with the result of each side.
  struct Step: Equatable, Sendable, CustomReflectable {
    /// The step number; nil for a command that only displays something.
    var number: Int?
    /// The session, unless it is the main one.
    var client = ""
    var line: String
    /// Each side's result as lines of text.
    var results: [[String]]
    var failures: [Bool]
    /// Whether the sides' recorded values differ.
    var isDifferent = false
    /// For `--json`: each side's result in the piped output format. Empty for a command that
    /// succeeded.
    var plainResults: [String] = []

    var customMirror: Mirror {
      let members: KeyValuePairs<String, Any> = [
        "line": line, "answers": plainResults, "session": client,
        "isDifferent": isDifferent,
      ]
      return Mirror(self, children: members, displayStyle: .struct)
    }

    var heading: Figure {
      var text = FigureText(number.map { "\($0) " } ?? "", .dim)
      if !client.isEmpty { text.append("\(client)> ", .participant(client)) }
      text.append(line, line.hasPrefix("\\") ? .warning : .accent)
      return .notes([FigureNote("", text)])
    }

    /// The results side by side. `≠` marks the lines that some other side does not have.
    var columns: Figure {
      guard results.contains(where: { !$0.isEmpty }) else { return .stack([]) }
      let sets = results.map { Set($0) }
      return .columns(
        zip(results, failures).map { lines, hasFailed in
          .notes(
            lines.enumerated().map { index, line in
              let isMarked = isDifferent && !sets.allSatisfy { $0.contains(line) }
              let role: Figure.Role =
                hasFailed ? (index == 0 ? .bad : .dim) : isMarked ? .warning : .plain
              let mark = isMarked && (index == 0 || !hasFailed) ? "≠" : " "
              return FigureNote(mark, FigureText(line, role))
            })
        })
    }
  }

  var settings: [String]
  var steps: [Step] = []
  var verdicts: [ComparisonVerdict]
  var frames: [Playback.Frame] = []

  var customMirror: Mirror {
    let members: KeyValuePairs<String, Any> = [
      "settings": settings, "steps": steps, "verdicts": verdicts,
    ]
    return Mirror(self, children: members, displayStyle: .struct)
  }

  var playback: Playback? { frames.isEmpty ? nil : Playback("compare", frames: frames) }

  var claim: Claim? {
    let violations = zip(settings, verdicts).compactMap { setting, verdict in
      verdict.violation.map { "\($0.name) under \(setting): \($0.explanation)" }
    }
    if !violations.isEmpty { return Claim(violations.joined(separator: "; "), .observation) }
    guard !steps.isEmpty else { return nil }
    guard let first = steps.first(where: \.isDifferent) else {
      return Claim("every setting gives the same results", .observation)
    }
    return Claim(
      "the results differ in \(steps.count(where: \.isDifferent)) of "
        + "\(counted(steps.count, "step")), starting with `\(first.line)`", .observation)
  }

  /// The settings, each above its column.
  var header: Figure {
    .columns(settings.indices.map { .notes([FigureNote(" ", title(of: $0))]) })
  }

  func figure() -> Figure { figure(with: []) }

  /// - Parameter states: a view of each side's state, or none.
  func figure(with states: [Figure]) -> Figure {
    var parts = steps.isEmpty ? [] : [header] + steps.flatMap { [$0.heading, $0.columns] }
    if !states.isEmpty { parts.append(.columns(states)) }
    if !parts.isEmpty { parts.append(.text("")) }
    parts.append(
      .columns(
        verdicts.indices.map {
          .stack([.notes([FigureNote("", title(of: $0))]), .notes(verdicts[$0].notes)])
        }))
    for (index, verdict) in verdicts.enumerated() {
      guard let violation = verdict.violation else { continue }
      let heading: FigureText = "\("✗ \(violation.name)", .bad) under \(title(of: index))"
      parts += [.text(""), .notes([FigureNote("", heading)]), violation.diagram.figure]
    }
    return .panel(
      Figure.Panel(
        title: "compare", subject: settings.joined(separator: " vs "), body: .stack(parts),
        claim: claim))
  }

  private func title(of side: Int) -> FigureText { FigureText(settings[side], .accent) }
}
