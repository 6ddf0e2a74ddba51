import EngineAPI
import Experiments
import Topologies

/// The pane under the sides of a comparison. Its point is the largest differences and the
/// conclusion, its context a proof, and its detail the whole verdict.
struct LiveVerdict {
  /// One row, with a text for each side.
  private struct Measure {
    /// How much the sides differ in it, the largest first.
    enum Difference: Comparable { case loss, guarantee, sharedViolation, outcome, latency, none }

    let label: String
    let texts: [FigureText]
    let difference: Difference
  }

  private static let measureCounts = (point: 3, context: 4)
  private static let labelColumns = 12

  private let model: ComparisonViewModel
  private var verdicts: [ComparisonVerdict] { model.verdicts }

  init(_ model: ComparisonViewModel) { self.model = model }

  var figure: Figure {
    var panel = model.panel(with: [])
    let measures = guarantees + measurements
    // While time plays, the first difference must find its rows reserved.
    let proof = proof ?? (model.hasLoad ? .text("") : .stack([]))
    panel.forms = [
      .init(.point, rows(of: measures, count: Self.measureCounts.point)),
      .init(.context, .stack([rows(of: measures, count: Self.measureCounts.context), proof])),
      .init(.detail, panel.body),
    ]
    if model.hasLoad { panel.facts = ["\\compare makes the final check"] }
    return .panel(panel)
  }

  private func rows(of measures: [Measure], count: Int) -> Figure {
    let largest = measures.indices.sorted {
      (measures[$0].difference, $0) < (measures[$1].difference, $1)
    }
    let shown = largest.prefix(count).sorted().map { measures[$0] }
    return .stack(
      shown.map { measure in
        let padding = String(repeating: " ", count: max(0, Self.labelColumns - measure.label.count))
        return .columns(measure.texts.map { .notes([FigureNote(measure.label + padding, $0)]) })
      })
  }

  private var proof: Figure? {
    for (name, verdict) in zip(model.shortNames, verdicts) {
      guard let witness = verdict.anomalies.first?.witness else { continue }
      return .notes([FigureNote("proof:", "under \(name, .accent), \(witness)")])
    }
    return nil
  }

  // MARK: - Measures

  private var guarantees: [Measure] {
    var kinds: [Guarantee] = []
    for row in verdicts.flatMap(\.rows) where !kinds.contains(row.guarantee) {
      kinds.append(row.guarantee)
    }
    func violationCount(_ kind: Guarantee) -> Int {
      verdicts.count { $0.judgment(of: kind)?.isViolated == true }
    }
    if !model.hasCluster, !model.hasLoad, violationCount(.durability) == 0 {
      kinds.removeAll { $0 == .durability }
    }
    // Under a load, losses and stale reads already say why a register is not linearizable.
    let explained = verdicts.allSatisfy { verdict in
      verdict.judgment(of: .linearizability)?.isViolated != true
        || [.durability, .staleness].contains { verdict.judgment(of: $0)?.isViolated == true }
    }
    if kinds.contains(.staleness), explained { kinds.removeAll { $0 == .linearizability } }
    if model.hasLoad {
      kinds = kinds.filter { $0 == .durability } + kinds.filter { $0 != .durability }
    }
    return kinds.map { kind in
      let count = violationCount(kind)
      let difference: Measure.Difference =
        count == 0
        ? .none
        : count == verdicts.count ? .sharedViolation : kind == .durability ? .loss : .guarantee
      return Measure(
        label: kind.row.label, texts: verdicts.map { text(of: kind, in: $0) },
        difference: difference)
    }
  }

  /// A judgment in a few words. The whole verdict has the reasons.
  private func text(of kind: Guarantee, in verdict: ComparisonVerdict) -> FigureText {
    guard let judgment = verdict.judgment(of: kind) else { return "" }
    if let only = judgment.anomalies.first, judgment.anomalies.count == 1, let count = only.count,
      only.name + "s" == kind.row.label
    {
      return "\(judgment.mark) \("\(count)\(only.isCountExact ? "" : "+")", .bad)"
    }
    guard judgment.reason != nil else { return judgment.text(pass: kind.row.pass) }
    let isAfterLoss =
      kind == .staleness && verdict.metrics.load?.findings?.readsOfLostWrites ?? 0 > 0
    let pending = kind == .durability && model.hasLoad ? "left to the final check" : "not checked"
    let words =
      kind == .durability && verdict.hasSurvivedFaults
      ? "none so far" : isAfterLoss ? "only of lost writes" : pending
    return "\(judgment.mark) \(words, .warning)"
  }

  /// The rows of the whole verdict that are no guarantees.
  private var measurements: [Measure] {
    let notes = verdicts.map { $0.measurements(among: verdicts, isBrief: true) }
    var labels: [String] = []
    for note in notes.joined() where !labels.contains(note.label) { labels.append(note.label) }
    return labels.map { label in
      let texts = notes.map { own in own.first { $0.label == label }?.text ?? "" }
      return Measure(label: label, texts: texts, difference: difference(in: label.trimmed, texts))
    }
  }

  private func difference(in label: String, _ texts: [FigureText]) -> Measure.Difference {
    let metrics = verdicts.map(\.metrics)
    func differs(_ value: (SideMetrics) -> Double?) -> Measure.Difference {
      let values = metrics.compactMap(value)
      return SideMetrics.isClearly(values.min(), below: values.max()) ? .latency : .none
    }
    for noun in Set(metrics.flatMap(\.kinds).map(\.noun)) {
      if label == "\(noun) p50" { return differs { $0.requests(noun)?.median } }
      if label == "\(noun) p99" { return differs { $0.requests(noun)?.tail } }
      if label == "\(noun) ok" { return .none }
    }
    switch label {
    case "mean latency": return differs(\.latencyMilliseconds)
    case "availability":
      let shares = metrics.compactMap(\.availability)
      return SideMetrics.isMoreAvailable(shares.max(), than: shares.min()) ? .outcome : .none
    default: return texts.allSatisfy { $0 == texts[0] } ? .none : .outcome
    }
  }
}
