import EngineAPI

/// The results of a demo.
public struct DemonstrationReport: ViewModel {
  var name = ""
  var seed: UInt64 = 0
  /// The experiment, in a sentence or two.
  var introduction: String
  var figures: [Figure]
  var verdicts: [Verdict]
  /// The conclusion, computed from the results.
  var conclusion: String
  /// Every parameter with its value, as it is typed: `nodes=5`.
  var parameters: [String] = []
  /// The source of the frames, and of each figure and verdict that names no other.
  var source = Demonstration.Source.simulation
  /// The source of each figure; nil to use ``source``.
  private var figureSources: [Demonstration.Source?]
  private let frames: DeferredFrames
  /// A story on real engines. If there is one, it is played instead of the frames.
  var scenes = DeferredFrames { [] }

  /// - Parameters:
  ///   - verdicts: nil verdicts are omitted. See ``Verdict/only(if:)``.
  ///   - frames: the mechanism, step by step. They are computed only if the demo is played on the
  ///     screen. Without them, the playback reveals the figures one row at a time.
  public init(
    _ introduction: String, figures: [Figure], verdicts: [Verdict?], conclusion: String,
    frames: @autoclosure @escaping @Sendable () -> [Playback.Frame] = []
  ) {
    (self.introduction, self.figures) = (introduction, figures)
    (self.verdicts, self.conclusion) = (verdicts.compactMap { $0 }, conclusion)
    figureSources = figures.map { _ in nil }
    self.frames = DeferredFrames(frames)
  }

  /// The report with one more figure, whose source differs from the demo's.
  public func adding(_ figure: Figure, from source: Demonstration.Source) -> DemonstrationReport {
    var copy = self
    copy.figures.append(figure)
    copy.figureSources.append(source)
    return copy
  }

  /// Whether every check had its expected result, which may be a violation.
  public var isAsExpected: Bool { verdicts.allSatisfy(\.isAsExpected) }

  public var claim: Claim? { Claim(conclusion, .observation) }

  public func figure() -> Figure {
    var parts = heading
    for (figure, source) in zip(figures, figureSources) {
      parts += [figure, (source ?? self.source).note, .text("")]
    }
    return panel(parts + checks, claim: claim)
  }

  public var playback: Playback? {
    let summary =
      "\(verdicts.count(where: \.isAsExpected)) of \(verdicts.count) checks had the "
      + "expected result."
    let scenes = scenes.compute().map { scene in
      scene.titled("demo", subject: name) {
        ($0.facts, $0.keys) = (["real engines"] + $0.facts, keys)
      }
    }
    if !scenes.isEmpty {
      var results = Playback.Frame("The demo's measurements: " + summary, figure())
      results.label = "results"
      return Playback("demo \(name)", frames: scenes + [results])
    }
    var all = [Playback.Frame("The setup of the experiment.", panel(heading))]
    let steps = frames.compute()
    all += steps.map { frame in
      frame.titled("demo", subject: name) {
        ($0.body, $0.keys) = (.stack([$0.body, source.note]), keys)
      }
    }
    for (figure, source) in zip(figures, figureSources) {
      let stages = steps.isEmpty ? figure.revealedByRow : [("The measured results.", figure)]
      all += stages.map { Playback.Frame($0, panel(heading + [$1, (source ?? self.source).note])) }
    }
    all.append(Playback.Frame(summary, figure()))
    return Playback("demo \(name)", frames: all)
  }

  private var heading: [Figure] {
    let note = FigureNote("parameters", FigureText(parameters.joined(separator: " "), .accent))
    return [.text(introduction)] + (parameters.isEmpty ? [] : [.notes([note])]) + [.text("")]
  }

  /// One table of verdicts for each source.
  private var checks: [Figure] {
    let others = Demonstration.Source.allCases.filter { $0 != source }
    let tables = ([source] + others).compactMap { group -> [Figure]? in
      let rows = verdicts.filter { ($0.source ?? source) == group }.map {
        FigureTable.Row(styled: $0.cells)
      }
      let headings = ["", "check", "result", "expected"].map { FigureTable.Heading($0) }
      return rows.isEmpty ? nil : [.table(FigureTable(headings, rows: rows)), group.note]
    }
    return Array(tables.joined(separator: [.text("")]))
  }

  private var keys: [Figure.Key] {
    let command = (["\\demo", name, "\(seed)"] + parameters).joined(separator: " ")
    return [Figure.Key("e", "edit parameters", command, isDraft: true)]
  }

  private func panel(_ parts: [Figure], claim: Claim? = nil) -> Figure {
    .panel(
      Figure.Panel(
        title: "demo", subject: name, facts: ["seed \(seed)"], body: .stack(parts), claim: claim,
        keys: keys))
  }
}

extension DemonstrationReport: CustomReflectable {
  /// The members of its JSON form, which has no frames.
  public var customMirror: Mirror {
    let members: KeyValuePairs<String, Any> = [
      "name": name, "seed": seed, "introduction": introduction, "figures": figures,
      "verdicts": verdicts, "conclusion": conclusion, "parameters": parameters, "source": source,
      "figureSources": figureSources.map { $0 ?? source },
    ]
    return Mirror(self, children: members, displayStyle: .struct)
  }
}

extension Figure {
  /// The figure after each of its rows has been added, with a caption.
  fileprivate var revealedByRow: [(String, Figure)] {
    switch self {
    case .table(let table):
      table.rows.indices.map { index in
        var part = table
        part.rows = Array(table.rows[...index])
        let cells = zip(table.headings, table.rows[index].cells).dropFirst()
        let values = cells.filter { !$1.isEmpty }.map { "\($0.title) \($1)" }
        let name = table.rows[index].cells.first ?? ""
        return ("\(name): \(values.joined(separator: ", "))", .table(part))
      }
    case .bars(let bars):
      bars.indices.map { ("\(bars[$0].label): \(bars[$0].text)", .bars(Array(bars[...$0]))) }
    default: [("The measured results.", self)]
    }
  }
}
