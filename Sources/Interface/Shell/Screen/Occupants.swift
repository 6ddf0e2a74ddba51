import Rendering

/// Everything that wants a box in one frame, and the ways to arrange it.
///
///     beside the prompt      above it               in pairs               a split screen
///     ┌────────┬───────┐     ┌────────────────┐     ┌────────────────┐     ┌───────┬────────┐
///     │ prompt │ pane  │     │ pane           │     │ pane           │     │ side  │ side   │
///     │        ├───────┤     ├────────────────┤     ├───────┬────────┤     ├───────┴────────┤
///     │        │ pane  │     │ pane           │     │ pane  │ pane   │     │ verdict        │
///     │        ├───────┤     ├────────────────┤     ├───────┴────────┤     ├────────────────┤
///     │        │ result│     │ prompt         │     │ prompt         │     │ prompt         │
///     └────────┴───────┘     └────────────────┘     └────────────────┘     └────────────────┘
struct Occupants {
  /// The least width of a pane that has another box beside it.
  static let paneColumnsMin = 52
  private static let transcriptIndex = 0

  private var names = ["transcript"]
  private var all: [any Occupant]
  private let transcript: TranscriptOccupant
  /// The occupants above or beside the transcript, from the top.
  private var tiers: [[Int]] = []
  private var panes: [Int] = []
  private var result: Int?
  private var catalog: (index: Int, columns: Int)?

  init(_ transcript: TranscriptOccupant) {
    self.transcript = transcript
    all = [transcript]
  }

  /// Adds panes that are side by side, and have equal forms.
  mutating func add(panes row: [(name: String, occupant: any Occupant)]) {
    let indexes = row.map { add($0.occupant, named: $0.name) }
    panes += indexes
    if !indexes.isEmpty { tiers.append(indexes) }
  }

  mutating func add(result occupant: any Occupant) {
    let index = add(occupant, named: "result")
    result = index
    tiers.append([index])
  }

  /// The catalog has the whole height at the left.
  mutating func addCatalog(columns: Int) {
    let list = FixedForms { _ in Form.ofList(point: 3, context: 3, whole: Form.unlimited) }
    catalog = (add(list, named: "catalog"), columns)
  }

  private mutating func add(_ occupant: any Occupant, named name: String) -> Int {
    names.append(name)
    all.append(occupant)
    return all.count - 1
  }

  /// Gives each occupant its box.
  /// - Parameters:
  ///   - ranking: all panes, the most important first. They rank after the last answer.
  ///   - focused: the pane that ranks before it.
  func assignBoxes(
    in layout: inout ScreenLayout, ranking: [Int], focused: Int?, previous: ScreenLayout,
    isHeld: Bool
  ) {
    let required = [focused.map { panes[$0] }, Self.transcriptIndex, result, catalog?.index]
      .compactMap(\.self)
    var all = all
    if result != nil, previous.result == nil, previous.body == layout.body,
      let rows = previous.transcripts.first?.rows, rows < layout.body.rows / 2
    {
      // A table does not move the prompt.
      all[Self.transcriptIndex] = FixedForms { [transcript] columns in
        transcript.forms(columns: columns).map { Form($0.worth, rows: max($0.rows, rows)) }
      }
    }
    let request = BoxLayout.Request(
      all, in: layout.body, ranking: required + ranking.filter { $0 != focused }.map { panes[$0] },
      required: Set(required))
    let isSame = previous.body == layout.body && previous.occupants.names == names
    let boxes = BoxLayout.boxes(
      for: request, among: arrangements(columns: layout.body.columns),
      previous: isSame ? previous.occupants.boxes : nil, isHeld: isHeld)
    layout.occupants = (names, boxes)
    let text = boxes[Self.transcriptIndex] ?? layout.body.split(rows: layout.body.rows).1
    layout.transcripts = text.divided(into: transcript.sessionCount)
    layout.boxes = panes.map { boxes[$0] }
    layout.result = result.flatMap { boxes[$0] }
    layout.catalog = catalog.flatMap { boxes[$0.index] }
  }

  private func arrangements(columns: Int) -> [Arrangement] {
    typealias Column = Arrangement.Column
    let text = [[Self.transcriptIndex]]
    if let catalog {
      let left = Column(width: catalog.columns, tiers: [[catalog.index]])
      return [Arrangement([left, Column(width: columns - catalog.columns, tiers: tiers + text)])]
    }
    var found = transcript.widthsBesidePanes.map { width in
      Arrangement([Column(width: width, tiers: text), Column(width: columns - width, tiers: tiers)])
    }
    found.append(Arrangement([Column(width: columns, tiers: tiers + text)]))
    if columns >= 2 * Self.paneColumnsMin, tiers.count > 1, tiers.allSatisfy({ $0.count == 1 }) {
      let single = Array(tiers.prefix(tiers.count % 2))
      let pairs = stride(from: single.count, to: tiers.count, by: 2).map {
        tiers[$0] + tiers[$0 + 1]
      }
      found.append(Arrangement([Column(width: columns, tiers: single + pairs + text)]))
    }
    return found
  }
}
