import EngineAPI

/// Draws a group: one row for each partition, then the members and the last rebalances.
///
///     partition  consumer  progress                lag
///     orders-0   c1        ━━━━━━━━━━━━▒▒▒▲·····    14
///     orders-1   c3 ← c1   ━━━━━━▲··············   275
extension GroupViewModel {
  private static let membersShownMax = 12
  private static let rebalancesShownMax = 3
  private static let movesShownMax = 6
  private static let barColumns = 20
  /// The state of a group whose members a real broker has not described.
  static let unknownState = "unknown"

  func figure() -> Figure {
    let lag = partitions.reduce(Int64(0)) { $0.later(by: $1.lag ?? 0) }
    let hasLag = partitions.contains { $0.lag != nil }
    return .panel(
      Figure.Panel(
        title: "group", subject: group,
        facts: (generation.map { ["generation \($0)"] } ?? []) + (hasLag ? ["lag \(lag)"] : []) + [
          state
        ],
        body: .stack([.table(table), .notes(notes)]), claim: claim, keys: keys,
        // Skip one-letter names, because a name such as `a` also occurs as a word in the text.
        participants: members.prefix(Self.membersShownMax).map(\.session).filter { $0.count > 1 }))
  }

  // MARK: - Partitions

  private var table: FigureTable {
    let shown = partitions.prefix(Self.partitionsShownMax)
    let hasTrend = shown.contains { $0.trend != nil }
    var headings: [FigureTable.Heading] = [
      .init("partition"), .init("consumer", meaning: "the member that reads the partition"),
      .init(
        "progress", isOptional: true,
        meaning: "━ committed, ▒ read but not committed, ▲ position, · not read"),
      .init("lag", alignsRight: true, meaning: "the end offset minus the committed offset"),
      .init(
        "committed", alignsRight: true, isOptional: true,
        meaning: "the offset at which a new consumer resumes"),
      .init("end", alignsRight: true, isOptional: true, meaning: "the offset of the next record"),
      .init(
        "oldest", alignsRight: true, isOptional: true,
        meaning: "the age of the first uncommitted record"),
    ]
    if hasTrend {
      headings.append(
        .init("in 60 s", alignsRight: true, isOptional: true, meaning: "the change of the lag"))
    }
    return FigureTable(
      headings, rows: shown.map { row(of: $0, hasTrend: hasTrend) },
      omittedCount: partitions.count - shown.count, omittedWhat: "partitions")
  }

  private func row(of partition: Partition, hasTrend: Bool) -> FigureTable.Row {
    let none = FigureText("–", .dim)
    let member = partition.member.map { members[$0] }
    var cells: [FigureText] = [
      FigureText(partition.name), consumer(of: partition, member), Self.progress(of: partition),
      partition.lag.map { FigureText("\($0)", $0 > 0 ? .warning : .good) } ?? none,
      partition.committed.map { FigureText("\($0)") } ?? none, FigureText("\(partition.end)"),
      partition.oldestMilliseconds.map { FigureText(Self.duration($0), .dim) } ?? none,
    ]
    if hasTrend {
      cells.append(
        partition.trend.map { $0 > 0 ? FigureText("+\($0)", .warning) : FigureText("\($0)") }
          ?? none)
    }
    let isUsable = member.map { !$0.isDriver && $0.goneInMilliseconds == nil } ?? false
    return FigureTable.Row(
      styled: cells, item: isUsable ? partition.consumer : nil,
      explanation: explanation(of: partition))
  }

  private func consumer(of partition: Partition, _ member: Member?) -> FigureText {
    guard state != Self.unknownState else { return FigureText("?", .dim) }
    var text = member.map { Self.name($0.session) } ?? FigureText("none", .warning)
    if member?.goneInMilliseconds != nil { text.append(" ✗", .bad) }
    if let previous = partition.previousConsumer {
      text.append(" ← ", .accent)
      text.append(Self.name(previous))
    }
    return text
  }

  private static func name(_ session: String) -> FigureText {
    FigureText(session, .participant(session))
  }

  /// The pointer reaches an end of the bar only if the offset is at that end of the log.
  private static func progress(of partition: Partition) -> FigureText {
    let last = barColumns - 1
    func cell(_ offset: Int64) -> Int {
      if offset >= partition.end { return last }
      if offset <= partition.start { return 0 }
      let share = Double(offset - partition.start) / Double(partition.end - partition.start)
      return min(last - 1, max(1, Int(share * Double(last) + 0.5)))
    }
    guard partition.end > partition.start else { return FigureText("empty", .dim) }
    guard let position = partition.position ?? partition.committed else {
      return FigureText(String(repeating: "·", count: barColumns), .dim)
    }
    let pointer = cell(position)
    let offset = partition.committed ?? partition.start
    let committed = offset < position ? max(0, min(cell(offset), pointer - 1)) : pointer
    let role = partition.consumer.map(Figure.Role.participant) ?? .dim
    var text = FigureText(String(repeating: "━", count: committed), role)
    text.append(String(repeating: "▒", count: pointer - committed), .warning)
    text.append("▲", role)
    text.append(String(repeating: "·", count: last - pointer), .dim)
    return text
  }

  private func explanation(of partition: Partition) -> String {
    let position = partition.position.map { ", and its next poll starts at offset \($0)" } ?? ""
    let owner =
      partition.consumer.map { "\(partition.name) is assigned to \($0)\(position)." }
      ?? "\(partition.name) has no \(state == Self.unknownState ? "known " : "")consumer."
    guard let committed = partition.committed else {
      return "\(owner) No offset is committed, so auto.offset.reset decides where a new consumer "
        + "starts."
    }
    return "\(owner) The group has committed offset \(committed), and the log ends at "
      + "\(partition.end), so the lag is \(partition.lag ?? 0)."
  }

  // MARK: - Members and rebalances

  private var notes: [FigureNote] {
    var notes = [FigureNote("members", memberList)]
    if let pendingCause {
      notes.append(FigureNote("rebalance", "\(pendingCause, .accent): \(pendingStep)"))
    }
    for (index, rebalance) in history.suffix(Self.rebalancesShownMax).reversed().enumerated() {
      let text = Self.text(of: rebalance)
      notes.append(
        FigureNote("gen \(rebalance.generation)", index == 0 ? text : FigureText(text.plain, .dim)))
    }
    if generation != nil || !assignor.isEmpty {
      notes.append(FigureNote("assignor", FigureText(assignor, .dim)))
    }
    return notes
  }

  private var memberList: FigureText {
    guard !members.isEmpty else {
      return FigureText(state == Self.unknownState ? "?" : "none", .dim)
    }
    var texts = members.prefix(Self.membersShownMax).map { member -> FigureText in
      let name = Self.name(member.session)
      if let remaining = member.goneInMilliseconds {
        return "\(name) \("✗ times out in \(Self.duration(remaining))", .bad)"
      }
      var text: FigureText =
        "\(name) \(member.mustRejoin ? "○" : "●", .participant(member.session))"
      if member.isLeader { text.append(" leader", .dim) }
      if member.partitionCount == 0, pendingCause == nil { text.append(" idle", .warning) }
      return text
    }
    if members.count > texts.count {
      texts.append(FigureText("and \(members.count - texts.count) more", .dim))
    }
    return FigureText(joining: texts, separator: "  ")
  }

  private var pendingStep: FigureText {
    let waiting = members.filter(\.mustRejoin)
    guard waiting.isEmpty else {
      let names = waiting.prefix(Self.membersShownMax).map { Self.name($0.session) }
      return "waiting for JoinGroup from \(FigureText(joining: names, separator: ", "))"
    }
    if state == ConsumerGroup.State.completingRebalance.rawValue {
      return "waiting for the leader's assignment (SyncGroup)"
    }
    return members.isEmpty ? "no member is left" : "all members have joined"
  }

  /// Partitions with the same old and new owner are listed together.
  static func text(of rebalance: Rebalance) -> FigureText {
    let age = rebalance.ageMilliseconds
    var text = FigureText(rebalance.cause)
    if age >= 1000 { text.append(" \(duration(age)) ago", .dim) }
    var remaining = rebalance.moves.prefix(movesShownMax)
    var parts: [FigureText] = []
    while let first = remaining.first {
      let isSame = { (move: RebalanceHistory.Move) in move.from == first.from && move.to == first.to
      }
      let names = remaining.filter(isSame).map(\.partition.description).joined(separator: ", ")
      remaining.removeAll(where: isSame)
      switch (first.from, first.to) {
      case (let from?, let to?): parts.append("\(names) moved \(name(from)) → \(name(to))")
      case (let from?, nil): parts.append("\(names) revoked from \(name(from))")
      case (nil, let to): parts.append("\(names) assigned to \(name(to ?? ""))")
      }
    }
    if rebalance.moveCount > movesShownMax {
      parts.append("and \(rebalance.moveCount - movesShownMax) more")
    }
    text.append(": ")
    text.append(parts.isEmpty ? "no partition moved" : FigureText(joining: parts, separator: "; "))
    return text
  }

  // MARK: - Keys

  private var keys: [Figure.Key] {
    let option = "group=\(quotedName)"
    let selected = "stream/\(Figure.Key.selection)"
    var keys: [Figure.Key] = []
    if isStepped || pendingCause != nil {
      keys.append(Figure.Key("s", "step", "group step \(quotedName)"))
    }
    if !topics.isEmpty {
      let taken = Set(members.map(\.session))
      let name = (1...taken.count + 1).map { "c\($0)" }.first { !taken.contains($0) } ?? "c"
      keys.append(
        Figure.Key("c", "add consumer", "stream/\(name) \(subscription) auto.offset.reset=earliest")
      )
    }
    guard !members.isEmpty else {
      let reset = "group reset-offsets \(quotedName) to=earliest"
      return keys + [Figure.Key("o", "reset offsets", reset, isDraft: true)]
    }
    return keys + [
      Figure.Key("p", "poll", "\(selected) poll \(option) max=5"),
      Figure.Key("m", "commit", "\(selected) commit \(option)"),
      Figure.Key("l", "leave", "\(selected) unsubscribe \(option)", isDraft: true),
      Figure.Key("x", "crash", "\(selected) consumer kill \(option)", isDraft: true),
    ]
  }
}
