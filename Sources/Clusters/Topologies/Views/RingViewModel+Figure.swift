import EngineAPI

extension RingViewModel {
  var claim: Claim? {
    if let key { return claim(about: key) }
    if let lastKey, lastKey.reads.contains(where: { $0.outcome.isFailure && $0.isTestable }) {
      return claim(about: lastKey)
    }
    for outage in outages {
      guard let example = outage.exampleKey, let read = outage.exampleRead, read.isTestable
      else { continue }
      return Claim(
        "reads at \(outage.level) through \(coordinator) would fail for some keys, such as "
          + "\(example)",
        shownBy: read.steps)
    }
    guard let nextOwnership else { return nil }
    return Claim(
      "one more node would own \(nextOwnership) of the ring",
      shownBy: [
        .command("\\join"), .command("\\advance 60s"),
        .inspect(
          "nodes.\(nodes.count).ownership", of: "\(family).ring", arguments, due: nextOwnership),
      ])
  }

  /// A timeout lasts long enough for gossip to change the outcome of later reads, so the claim
  /// includes only one, and tests it last.
  private func claim(about key: Key) -> Claim? {
    let reads = key.reads.filter(\.isTestable)
    let groups = [
      reads.filter { $0.outcome == .success }, reads.filter { $0.outcome == .unavailable },
      Array(reads.filter { $0.outcome == .timeout }.prefix(1)),
    ].filter { !$0.isEmpty }
    guard !groups.isEmpty else { return nil }
    let parts = groups.map { "\($0[0].outcome.text) at \($0.map(\.level).inProse)" }
    return Claim(
      "a read of \(key.text) through \(coordinator) \(parts.joined(separator: ", but "))",
      shownBy: groups.joined().flatMap(\.steps))
  }

  private var shownKey: Key? { key ?? lastKey }

  private var drawing: RingDrawing {
    var drawing = RingDrawing(nodes: nodes, key: shownKey, replicationFactor: replicationFactor)
    if let movement, movement.isJoin, movement.isLatest, key == nil {
      drawing.newNode = movement.node
    }
    return drawing
  }

  /// The circle, the nodes and the consistency levels, and under them the key's walk.
  func figure() -> Figure {
    let drawing = drawing
    let tokenCount = nodes.map(\.tokens.count).max() ?? 0
    let facts = [counted(nodes.count, "node"), "\(counted(tokenCount, "token")) each"]
    let keys =
      Figure.Key.nodeFaults + [.addNode, .init("k", "key", "\\view ring ", isDraft: true), .wait]
    func picture(rows: Int, _ notes: [FigureNote]) -> Figure {
      .stack([.beside([drawing.circle(rows: rows), .stack([nodeTable] + levels)]), .notes(notes)])
    }
    var panel = Figure.Panel(
      title: "ring", subject: subject, facts: facts, body: picture(rows: 9, notes), claim: claim,
      keys: keys, participants: nodes.map(\.name))
    let states = FigureText(
      joining: nodes.map { "\($0.name) \(Self.state(of: $0))" }, separator: "  ")
    let point = Figure.notes(briefNotes + [FigureNote("nodes", states)])
    panel.forms = [
      .init(.point, briefNotes.isEmpty ? .stack([drawing.circle(), point]) : point),
      .init(.context, columnsMin: 48, picture(rows: 7, Array(briefNotes.prefix(1)))),
      .init(.context, columnsMin: 48, picture(rows: 7, notes)),
      .init(.detail, panel.body),
      .init(.detail, columnsMin: 72, picture(rows: 13, notes)),
    ]
    return .panel(panel)
  }

  /// The point of the picture: the range that has moved, or else the key's walk.
  private var briefNotes: [FigureNote] {
    if let note = joinNote { return [note] }
    guard let key = shownKey, case let lines = drawing.walk(), !lines.isEmpty else { return [] }
    return [
      FigureNote("walk", "\(lines[0])  \("clockwise from key \(key.text)", .dim)"),
      FigureNote("", lines[1]),
    ]
  }

  private var joinNote: FigureNote? {
    guard let movement, let former = drawing.formerOwner else { return nil }
    let text =
      movement.isFinished
      ? "\(movement.node) took over the thick arc from \(former); no other token moved"
      : "\(movement.node) will take over the thick arc from \(former) as time passes"
    return FigureNote("join", FigureText(text))
  }

  // MARK: - Nodes

  private typealias Column = (heading: FigureTable.Heading, cell: (Node) -> FigureText)

  private var nodeTable: Figure {
    let columns = basicColumns + optionalColumns
    let rows = nodes.map { node in
      FigureTable.Row(
        styled: columns.map { $0.cell(node) }, item: node.name, explanation: explanation(of: node))
    }
    return .table(FigureTable(columns.map(\.heading), rows: rows))
  }

  private var basicColumns: [Column] {
    var columns: [Column] = [
      (.init("node"), { FigureText($0.name, .participant($0.name)) }), (.init("state"), Self.state),
      (
        .init("owns", alignsRight: true, meaning: "the share of all tokens that it replicates"),
        { FigureText($0.ownership) }
      ),
    ]
    guard let key = shownKey else { return columns }
    let replica = { (node: Node) -> FigureText in
      guard let index = key.replicas.firstIndex(where: { $0.name == node.name }) else { return "" }
      return FigureText("◆ \(index + 1)", .accent)
    }
    columns.append((.init("replica", meaning: "its position among the key's replicas"), replica))
    return columns
  }

  private var optionalColumns: [Column] {
    var columns: [Column] = []
    func add(_ title: String, _ meaning: String, _ cell: @escaping (Node) -> FigureText) {
      let alignsRight = title != "location"
      columns.append(
        (.init(title, alignsRight: alignsRight, isOptional: true, meaning: meaning), cell))
    }
    if nodes.contains(where: { $0.partitionCount != nil }) {
      add("keys", "the partitions that it stores") { node in
        FigureText(node.partitionCount.map { "\($0)" } ?? "-")
      }
    } else if table != nil {
      add("KiB", "the table's size on the node") { node in
        FigureText(node.sizeBytes.map { "\($0 >> 10)" } ?? "-")
      }
    }
    if nodes.contains(where: { $0.hintCount > 0 }) {
      add("hints", "writes that it holds for replicas that missed them") {
        $0.hintCount == 0 ? "" : FigureText("\($0.hintCount)", .warning)
      }
    }
    if nodes.first?.location != nil {
      add("location", "its data center and rack") { FigureText($0.location ?? "") }
    }
    if nodes.allSatisfy({ $0.tokens.count == 1 }) {
      add("token", "the end of its primary range") { FigureText("\($0.tokens[0])", .dim) }
    }
    return columns
  }

  private static func state(of node: Node) -> FigureText {
    guard node.isCutOff else {
      return FigureText("\(node.symbol) \(node.state)", node.role == .plain ? .good : node.role)
    }
    return FigureText("● cut off" + (node.role == .plain ? "" : ", \(node.state)"), .warning)
  }

  private func explanation(of node: Node) -> String {
    let state = node.isCutOff ? "running, but cut off from \(coordinator)" : node.state
    return "\(node.name) is \(state). It has \(counted(node.tokens.count, "token")) and "
      + "replicates \(node.ownership) of the ring. A key belongs to the node with the next token "
      + "clockwise, and its other replicas are on nodes that follow."
  }

  // MARK: - Keys

  /// `ONE ✓  QUORUM(2) ✓  ALL(3) ✗`, three levels to a line.
  private var levels: [Figure] {
    let texts = (shownKey?.reads ?? []).map { read in
      let count = read.requiredCount
      let name = read.level + (count == 1 || read.level.hasSuffix("=\(count)") ? "" : "(\(count))")
      let sign = read.outcome == .success ? "✓" : read.outcome.isFailure ? "✗" : "?"
      return FigureText("\(name) \(sign)", read.outcome.role)
    }
    let rows = stride(from: 0, to: texts.count, by: 3).map { start in
      FigureTable.Row(styled: [
        FigureText(joining: Array(texts[start...].prefix(3)), separator: "   ")
      ])
    }
    return rows.isEmpty ? [] : [.table(FigureTable([], rows: [.init([""])] + rows))]
  }

  private var notes: [FigureNote] {
    var notes = shownKey.map(notes(about:)) ?? []
    if table == nil, isSimulated {
      notes.append(.init("", FigureText("Create a table to see where its rows go.", .dim)))
    }
    if !outages.isEmpty {
      let shares = outages.map { "at \($0.level) for \($0.share)" }.inProse
      notes.append(.init("outage", FigureText("reads fail \(shares) of the ring", .bad)))
    }
    if let joinNote { notes.append(joinNote) }
    if let movement { notes.append(.init("streaming", FigureText(Self.text(of: movement)))) }
    return notes
  }

  private func notes(about key: Key) -> [FigureNote] {
    let replicas = key.replicas.map { replica -> FigureText in
      let hints = replica.hintHolders.isEmpty ? [] : ["hint on \(replica.hintHolders.inProse)"]
      let remarks = (replica.state == "up" ? [] : [replica.state]) + hints
      let name = FigureText(replica.name, .participant(replica.name))
      guard !remarks.isEmpty else { return name }
      return "\(name) \("(\(remarks.joined(separator: ", ")))", .warning)"
    }
    var notes = [
      FigureNote("key", "\("◆ \(key.text)", .accent) has token \(key.token)"),
      FigureNote(
        "replicas", replicas.isEmpty ? "none" : .init(joining: replicas, separator: " → ")),
    ]
    notes += zip(["walk", ""], drawing.walk()).map(FigureNote.init)
    if key.reads.isEmpty {
      notes.append(.init("reads", FigureText("\(coordinator) is not accepting clients", .bad)))
    }
    // The conclusion describes the reads that it can test.
    let others = key.reads.filter { $0.outcome != .success && !$0.isTestable }
      .map { FigureText("\($0.level) \($0.outcome.text)", $0.outcome.role) }
    if !others.isEmpty { notes.append(.init("reads", .init(joining: others, separator: ", "))) }
    return notes
  }

  private static func text(of movement: Movement) -> String {
    let verb =
      movement.isFinished
      ? (movement.isJoin ? "joined" : "left") : (movement.isJoin ? "is joining" : "is leaving")
    let total = movement.transfers.reduce(0) { $0 + $1.partitionCount }
    let transfers = movement.transfers.filter { $0.partitionCount > 0 }
      .map { "\($0.source)→\($0.target) \($0.partitionCount)" }
    return "\(movement.node) \(verb); \(counted(total, "partition")) streamed"
      + (movement.isFinished ? "" : " so far")
      + (transfers.isEmpty ? "" : ": " + transfers.joined(separator: ", "))
  }
}
