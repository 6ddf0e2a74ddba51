import Experiments
import EngineAPI
import Rendering
import Simulation
import Topologies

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
    /// Each side's cluster time for a statement.
    var latencies: [Tick?] = []
    /// The line under each side's result that says how long it took.
    var timings: [FigureText] = []

    var customMirror: Mirror {
      let members: KeyValuePairs<String, Any> = [
        "line": line, "answers": plainResults, "session": client,
        "isDifferent": isDifferent,
        "latencyMilliseconds": latencies.map { $0.map(Ticks.inMilliseconds) },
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
      let sets = results.map { Set($0) }
      let notes = results.indices.map { side -> [FigureNote] in
        let hasFailed = failures[side]
        let lines = results[side].enumerated().map { index, line in
          let isMarked = isDifferent && !sets.allSatisfy { $0.contains(line) }
          let role: Figure.Role =
            hasFailed ? (index == 0 ? .bad : .dim) : isMarked ? .warning : .plain
          let mark = isMarked && (index == 0 || !hasFailed) ? "≠" : " "
          return FigureNote(mark, FigureText(line, role))
        }
        guard side < timings.count, !timings[side].pieces.isEmpty else { return lines }
        return lines + [FigureNote(" ", timings[side])]
      }
      return notes.allSatisfy(\.isEmpty) ? .stack([]) : .columns(notes.map(Figure.notes))
    }

    /// The events of a command. Those that all sides share are printed once, across the columns.
    var mergedEvents: Figure {
      var (rest, parts) = (results.map { $0[...] }, [Figure]())
      func addColumns(upTo ends: [Int]) {
        let own = zip(rest, ends).map { lines, end in
          lines[..<end].map { FigureNote("≠", FigureText($0, .warning)) }
        }
        if own.contains(where: { !$0.isEmpty }) { parts.append(.columns(own.map(Figure.notes))) }
      }
      for line in results[0] {
        let indexes = rest.compactMap { $0.firstIndex(of: line) }
        guard indexes.count == rest.count else { continue }
        addColumns(upTo: indexes)
        parts.append(.notes([FigureNote(results.count == 2 ? "both" : "all", FigureText(line))]))
        rest = zip(rest, indexes).map { $0[($1 + 1)...] }
      }
      addColumns(upTo: rest.map(\.endIndex))
      return .stack(parts)
    }

    /// The results one under the other if they no longer fit side by side.
    func figure(columns count: Int, _ settings: [String]) -> Figure {
      let widest = results.joined().map { TextWidth.columns(of: $0) }.max() ?? 0
      guard max(20, widest + 3) > (count + 3) / results.count - 3,
        case .columns(let sides) = columns
      else { return columns }
      guard isDifferent else { return sides[0] }
      return .stack(
        zip(settings, sides).flatMap { [.notes([FigureNote("", FigureText($0, .dim))]), $1] })
    }
  }

  /// With less room for each, the sides are shown one under the other.
  private static let sideColumnsMin = 20
  private static let wideColumnsMin = 35

  var settings: [String]
  var steps: [Step] = []
  var verdicts: [ComparisonVerdict]
  /// What the databases have said about the settings.
  var settingNotices: [String]
  /// The last typed statement whose results differ between the sides.
  var differingStep: Int?
  var frames: [Playback.Frame] = []
  /// The clusters that the settings imply, as `FAMILY TOPOLOGY`.
  var impliedClusters: [String]
  /// Whether a load was running on the user's own data when the comparison began.
  var omitsLoad: Bool
  var hasCluster: Bool
  /// The number of columns that the strips share.
  var width: Int

  var hasLoad: Bool { verdicts.contains { $0.metrics.load != nil } }

  var customMirror: Mirror {
    let members: KeyValuePairs<String, Any> = [
      "settings": settings, "steps": steps, "verdicts": verdicts, "notices": settingNotices,
    ]
    return Mirror(self, children: members, displayStyle: .struct)
  }

  var playback: Playback? { frames.isEmpty ? nil : Playback("compare", frames: frames) }

  var claim: Claim? {
    var caveats = differingStep.map { ["the results of step \($0) differ"] } ?? []
    let unchecked = verdicts.indices.filter {
      verdicts[$0].judgment(of: .durability)?.reason != nil
    }
    if unchecked.count == verdicts.count {
      caveats.append("losses were not checked")
    } else if case let names = unchecked.filter({ !verdicts[$0].hasSurvivedFaults }), !names.isEmpty
    {
      caveats.append("losses were not checked under \(names.map { shortNames[$0] }.inProse)")
    }
    if !settingNotices.isEmpty { caveats.append("a setting has a notice") }
    let conclusion = Conclusion(settings: settings, verdicts: verdicts)
    // Without a load, the differing results are the news only if the verdicts are alike.
    let isTie = verdicts.allSatisfy {
      $0.anomalies.map(\.name) == verdicts[0].anomalies.map(\.name)
    }
    let hasAnomaly = verdicts.contains { !$0.anomalies.isEmpty }
    let difference = isTie && hasAnomaly && differingStep != nil ? [caveats[0]] : []
    if let text = conclusion.text(caveats: hasLoad ? caveats : difference) {
      return Claim(text, .observation)
    }
    if hasLoad, verdicts.allSatisfy({ $0.metrics.load?.acknowledged ?? 0 > 0 }) {
      let tie = "availability and latency are alike, but \(caveats.inProse)"
      return Claim(caveats.isEmpty ? "no side was ahead in this run" : tie, .observation)
    }
    guard !hasLoad else { return nil }
    guard !steps.isEmpty else {
      return differingStep.map { Claim("the results of step \($0) differ", .observation) }
    }
    guard let first = steps.first(where: \.isDifferent) else {
      return Claim("every setting gives the same results", .observation)
    }
    return Claim(
      "the results differ in \(steps.count(where: \.isDifferent)) of "
        + "\(counted(steps.count, "step")), starting with `\(first.line)`", .observation)
  }

  private var settingNotes: [FigureNote] {
    settingNotices.map { FigureNote("", FigureText($0, .warning)) }
  }

  /// The settings, each above its column.
  var header: Figure {
    var notes = impliedClusters.map {
      FigureNote("", FigureText("The settings need replicas, so they run on: \($0)", .dim))
    }
    if omitsLoad {
      let text = "Your load does not run here. Use \\load to start one with each setting."
      notes.append(FigureNote("", FigureText(text, .warning)))
    }
    return .stack([
      .notes(notes + settingNotes),
      .columns(settings.indices.map { .notes([FigureNote(" ", title(of: $0))]) }),
    ])
  }

  /// A side's load over time, on the scale of all sides; nil without a load.
  private func strip(of side: Int, columns: Int) -> Figure? {
    let loads = verdicts.compactMap(\.metrics.load)
    let strip = verdicts[side].metrics.load?.strip(columns: columns, sharingScaleWith: loads)
    guard case .notes(var notes)? = strip else { return strip }
    // In a narrow column, only labels of equal length stay aligned.
    let labelColumns = notes.map(\.label.count).max() ?? 0
    for index in notes.indices {
      notes[index].label += String(repeating: " ", count: labelColumns - notes[index].label.count)
    }
    return .notes(notes)
  }

  private var sideColumns: Int { (width + 2) / settings.count - 3 }

  private var isNarrow: Bool { (Self.sideColumnsMin..<Self.wideColumnsMin).contains(sideColumns) }

  private var isStacked: Bool { sideColumns < Self.sideColumnsMin }

  /// Each side's strip under its setting.
  var strips: [Figure] { settings.indices.map { .stack([name(of: $0), chart(of: $0)]) } }

  private func name(of side: Int) -> Figure { .notes([FigureNote("", title(of: side))]) }

  private func chart(of side: Int) -> Figure {
    strip(of: side, columns: isStacked ? width - 2 : sideColumns) ?? .text("no load")
  }

  func figure() -> Figure { figure(with: hasLoad ? strips : []) }

  /// - Parameter states: a view of each side's state, or none.
  func figure(with states: [Figure]) -> Figure { .panel(panel(with: states)) }

  func panel(with states: [Figure]) -> Figure.Panel {
    var parts = steps.isEmpty ? [] : [header] + steps.flatMap { [$0.heading, $0.columns] }
    if steps.isEmpty, !settingNotices.isEmpty { parts.append(.notes(settingNotes)) }
    let isUnderStrips = hasLoad && !states.isEmpty
    if !states.isEmpty, !isUnderStrips { parts.append(.columns(states)) }
    if !parts.isEmpty, !isUnderStrips { parts.append(.text("")) }
    let notes = verdicts.map {
      $0.notes(among: verdicts, hasCluster: hasCluster, isNarrow: isNarrow)
    }
    let lines = isStacked ? notes.map { [Figure.notes($0)] } : Self.aligned(notes)
    let rows = verdicts.indices.map { side -> [Figure] in
      if isUnderStrips { return [name(of: side), chart(of: side), .text("")] + lines[side] }
      return [name(of: side)] + lines[side]
    }
    // Side by side, each part begins on one line. Stacked, a verdict stays under its name.
    parts +=
      isStacked
      ? [.columns(rows.map(Figure.stack))]
      : rows[0].indices.map { part in .columns(rows.map { $0[part] }) }
    if isUnderStrips { parts.append(.notes(loadNotes)) }
    parts += verdicts.indices.flatMap(witnesses)
    return Figure.Panel(
      title: "compare", subject: settings.joined(separator: " vs "), body: .stack(parts),
      claim: claim)
  }

  /// For each side, a figure for each label that some side has.
  private static func aligned(_ notes: [[FigureNote]]) -> [[Figure]] {
    var labels: [String] = []
    for own in notes {
      var position = 0
      for note in own {
        if !labels.contains(note.label) { labels.insert(note.label, at: position) }
        position = labels.firstIndex(of: note.label).map { $0 + 1 } ?? position
      }
    }
    return notes.map { own in labels.map { label in .notes(own.filter { $0.label == label }) } }
  }

  /// One witness for each kind of anomaly, or else the graph that shows a serial order.
  private func witnesses(of side: Int) -> [Figure] {
    let (verdict, name) = (verdicts[side], FigureText(shortNames[side], .accent))
    guard !verdict.violations.isEmpty else {
      guard let graph = verdict.graph else { return [] }
      let heading = FigureNote("", "\("no cycle", .good) under \(name)")
      return [.text(""), .notes([heading]), graph.figure(listsEdges: true)]
    }
    let cyclic = verdict.violations.first(where: \.isAboutIsolation)
    return verdict.violations.flatMap { violation -> [Figure] in
      let heading: FigureText =
        "\("✗ " + violation.name, .bad) under \(name): \(violation.explanation)"
      // The steps of a diagram give the reasons for the edges.
      let graph = violation == cyclic ? verdict.graph?.figure(listsEdges: false) : nil
      return [.text(""), .notes([FigureNote("", heading)])]
        + [violation.diagram?.figure, graph].compactMap(\.self)
    }
  }

  var shortNames: [String] { Conclusion.names(of: settings) }

  /// The charts' scale, each side's witness and last error, and what the loads did not test.
  private var loadNotes: [FigureNote] {
    let loads = verdicts.compactMap(\.metrics.load)
    var texts = LoadViewModel.scaleText(of: loads).map { [FigureText($0, .dim)] } ?? []
    for (side, verdict) in verdicts.enumerated() {
      guard let load = verdict.metrics.load else { continue }
      let error = load.failed > 0 ? load.lastError?.prefix { !$0.isNewline }.prefix(120) : nil
      let witnesses = verdict.anomalies.filter { found in
        !verdict.violations.contains { $0.explanation == found.witness }
      }
      let own =
        witnesses.map { FigureText($0.witness) } + [
          load.poolLimit.map { FigureText($0, .warning) },
          error.map { FigureText("last error: \($0)", .dim) },
        ]
      for case let text? in own { texts.append("\(shortNames[side], .accent): \(text)") }
    }
    if loads.contains(where: \.hasRemoteWriters) {
      texts.append(FigureText("not tested: clients in other regions", .dim))
    }
    return texts.map { FigureNote("", $0) }
  }

  private func title(of side: Int) -> FigureText { FigureText(settings[side], .accent) }
}
