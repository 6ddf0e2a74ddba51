import EngineAPI

extension LSMTreeViewModel {
  /// A deeper level with more SSTables than this is drawn as one range.
  private static let tableCountMax = 8
  /// The maximum number of level 0 SSTables that get their own lane.
  private static let laneCountMax = 6

  public func figure() -> Figure {
    var parts: [Figure] = [.bars(memtableBars)]
    if tableCount > 0 { parts.append(.lanes(lanes)) }
    if let compaction { parts.append(.bars([bar(of: compaction)])) }
    parts.append(.notes(notes))
    return .panel(
      Figure.Panel(
        title: "lsm", subject: subject,
        facts: [
          "writes \(writes.entryCount)",
          "write amp \(ByteText.decimal(writes.writeAmplification))",
          counted(tableCount, "SSTable"),
        ], body: .stack(parts), claim: claim, keys: target?.keys ?? []))
  }

  private var memtableBars: [Bar] {
    var bars = [memtable.bar("mem", unit: "key")]
    if let flushing, let flush {
      bars.append(
        Bar(
          "flush", fraction: 1, secondFraction: 1 - flush.fraction,
          text: "\(counted(flushing.entryCount, "key")) → L0  \(ByteText.percent(flush.fraction))",
          role: .accent))
    }
    return bars
  }

  private var lanes: [Lane] {
    let axis = KeyAxis(levels.flatMap(\.tables)) {
      boundLabels[$0] ?? keyTexts[$0] ?? ByteText.key($0)
    }
    return levels.filter { !$0.tables.isEmpty }.flatMap { lanes(of: $0, on: axis) }
  }

  private func lanes(of level: LevelState, on axis: KeyAxis) -> [Lane] {
    let inputs = Set((compaction?.inputs ?? []).map(\.number))
    func role(_ table: TableSummary) -> Figure.Role {
      inputs.contains(table.number) ? .accent : .good
    }
    if level.number == 0 {
      var lanes = level.tables.prefix(Self.laneCountMax).enumerated().map { index, table in
        axis.lane("\(index == 0 ? "L0" : "  ") #\(table.number)", table, role(table))
      }
      let hidden = level.tables.count - lanes.count
      if hidden > 0 { lanes.append(Lane("   +\(hidden) more", marks: [], background: .blank)) }
      return lanes
    }
    var marks = level.tables.map { axis.mark($0, role($0)) }
    var note = ByteText.size(level.sizeBytes)
    if let limit = level.sizeBytesMax { note += " of \(ByteText.size(limit))" }
    if marks.count > Self.tableCountMax, let last = marks.last {
      note = "\(marks.count) SSTables, \(note)"
      (marks[0].end, marks[0].endLabel) = (last.end, last.endLabel)
      marks = [marks[0]]
    }
    let isOverfull = level.sizeBytes > level.sizeBytesMax ?? .max
    return [
      Lane(
        "L\(level.number)", marks: marks, background: .blank,
        note: FigureText(note, isOverfull ? .warning : .dim))
    ]
  }

  private func bar(of job: JobState) -> Bar {
    let levels = Set(job.inputs.map(\.level)).sorted().map { level in
      let numbers = job.inputs.filter { $0.level == level }.map { "\($0.number)" }
      let text = numbers.count > 4 ? "\(numbers.count) SSTables" : numbers.joined(separator: ",")
      return "L\(level){\(text)}"
    }
    return Bar(
      "job", fraction: job.fraction,
      text: "\(levels.joined(separator: " + ")) → L\(job.outputLevel)  "
        + "\(ByteText.percent(job.fraction))  −\(job.droppedTombstoneCount) ✝ tombstones"
        + "  −\(counted(job.droppedVersionCount, "version"))", role: .accent)
  }

  private var notes: [FigureNote] {
    var notes: [FigureNote] = []
    if tableCount == 0, flushing == nil {
      notes.append(.init("L0", FigureText(" no SSTables yet; \\flush writes one", .dim)))
    }
    if tableCount > 0, !boundLabels.isEmpty {
      notes.append(.init("order", FigureText("partitions are sorted by token, not by key", .dim)))
    }
    if let due {
      notes.append(
        .init("due", FigureText("a compaction, because \(due.reason.summary)", .warning)))
    }
    if !readSources.isEmpty {
      let steps = readSources.map { FigureText($0.text, $0.isRead ? .accent : .dim) }
      notes.append(.init("read", FigureText(joining: steps, separator: " → ")))
    } else if !lastRead.steps.isEmpty {
      notes.append(.init("read", FigureText(lastRead.summary)))
    }
    return notes
  }

  /// A claim about read amplification takes priority over one about the next flush.
  public var claim: Claim? {
    guard let target else { return nil }
    if !isMerged {
      return Claim(
        "a read searches the memtable and up to \(counted(readAmplification, "SSTable")); "
          + "run \\compact to merge them",
        shownBy: [
          Experiment.Step(.housekeeping(.compact(oneStep: false))),
          target.inspect("isMerged", of: "lsm", due: true),
        ])
    }
    let isFull = { (due: Bool) in target.inspect("memtable.isFull", of: "lsm", due: due) }
    if let claim = memtable.claim(at: target, inspect: isFull) { return claim }
    return Claim(
      memtable.entryCount == 0
        ? "the memtable is empty: \\flush has nothing to write"
        : "\\flush writes the memtable to an SSTable",
      shownBy: [
        Experiment.Step(.housekeeping(.flush)),
        target.inspect("memtable.entryCount", of: "lsm", due: 0),
      ])
  }
}

extension LSMTreeViewModel.MemtableState {
  /// A bar that shows how full the memtable is.
  /// - Parameter unit: the owner's word for an entry.
  public func bar(_ label: String, unit: String) -> Bar {
    var fraction = min(1, Double(sizeBytes) / Double(max(1, sizeBytesMax)))
    var text = "\(ByteText.size(sizeBytes)) of \(ByteText.size(sizeBytesMax))"
    if let rows {
      fraction = min(1, Double(rows.count) / Double(rows.countMax))
      text = "\(rows.count) of \(counted(rows.countMax, "row"))"
    }
    text += "  \(counted(entryCount, unit))"
    if tombstoneCount > 0 { text += "  \(tombstoneCount) ✝" }
    return Bar(label, fraction: fraction, text: text, role: fraction >= 0.9 ? .warning : .accent)
  }
}

extension CompactionPlan.Reason {
  /// A human-readable description of the reason.
  public var summary: String {
    switch self {
    case .level0Count(let count): "level 0 has \(counted(count, "SSTable"))"
    case .levelSize(let level, let size, let bound):
      "level \(level) has \(ByteText.size(size)) of \(ByteText.size(bound))"
    case .likeSize(let count): "\(count) SSTables are similar in size"
    case .closedWindow: "a time window has closed"
    case .demanded: "it was requested"
    }
  }
}
