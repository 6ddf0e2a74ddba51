import EngineAPI

extension MergeViewModel {
  /// The maximum number of input or output SSTables that get their own lane.
  private static let laneCountMax = 6

  /// The stage of the merge that a frame shows.
  private enum Stage: Equatable {
    /// The first `keyCount` sampled keys have been merged.
    case merging(keyCount: Int)
    case merged, synced, installed
  }

  var memtableBounds: [[UInt8]] { [memtable?.smallest, memtable?.largest].compactMap(\.self) }

  public var claim: Claim? {
    guard let progress else { return nil }
    let dropped = [
      (progress.droppedVersionCount, "obsolete version"),
      (progress.droppedTombstoneCount, "tombstone"),
    ].filter { $0.0 > 0 }.map { counted($0, $1) }
    return Claim(
      "the \(kind.rawValue) read \(Self.entries(progress.readEntryCount)) and wrote "
        + "\(progress.writtenEntryCount)"
        + (deletions.contains(where: \.isKept) ? ", and the tombstones that are still needed" : "")
        + (dropped.isEmpty ? "" : "; it dropped \(dropped.joined(separator: " and "))"),
      .observation)
  }

  public func figure() -> Figure {
    guard progress != nil else {
      let command = kind == .flush ? "\\flush" : "\\compact"
      let text = "There has been no \(kind.rawValue) since startup. \(command) runs one."
      return panel([.text(text)], claim: nil)
    }
    let phases = [opening, "Merge the entries in key order."] + closingSteps.map(\.caption)
    let steps = phases.enumerated().map { FigureNote("\($0 + 1)", FigureText($1)) }
    return panel([.lanes(lanes(at: .installed)), .notes(steps), table(of: keys)], claim: claim)
  }

  public var playback: Playback? {
    guard let progress else { return nil }
    var steps = [(caption: opening, stage: Stage.merging(keyCount: 0))]
    steps += keys.enumerated().map { (Self.caption(of: $1), .merging(keyCount: $0 + 1)) }
    let rest = progress.readEntryCount - readCount(ofFirst: keys.count)
    if rest > 0 {
      steps.append(("Merge the remaining \(Self.entries(rest)) in the same way.", .merged))
    }
    let frames = (steps + closingSteps).map { Playback.Frame($0.caption, frame(at: $0.stage)) }
    return Playback("\(kind.rawValue) of \(subject)", frames: frames)
  }

  // MARK: - Captions

  private static func entries(_ count: Int) -> String { counted(count, "entry", "entries") }

  private static func names(of tables: [TableSummary]) -> String {
    tables.count > laneCountMax
      ? counted(tables.count, "SSTable") : tables.map { "#\($0.number)" }.joined(separator: ", ")
  }

  private var opening: String {
    guard let reason else { return "Freeze the memtable. New writes go to a new one." }
    return "Select \(Self.names(of: inputs)), because \(reason)."
  }

  private var closingSteps: [(caption: String, stage: Stage)] {
    let release =
      kind == .flush
      ? "release the memtable. Recovery no longer needs its log records."
      : "delete \(Self.names(of: inputs))."
    guard !outputs.isEmpty else {
      return [("Nothing is left to write. Update the manifest, and \(release)", .installed)]
    }
    let names = Self.names(of: outputs)
    return [
      ("Finish \(names) with a block index and a Bloom filter, and fsync.", .synced),
      ("Add \(names) to the manifest, and \(release)", .installed),
    ]
  }

  private static func caption(of key: Key) -> String {
    let droppedCount = key.versionCount - key.writtenCount
    if droppedCount == 0 { return "Write \(key.text)." }
    if key.writtenCount == 0 { return "Drop \(key.text): it is deleted or expired." }
    return
      "Write the newest version of \(key.text), and drop \(counted(droppedCount, "older one"))."
  }

  // MARK: - Drawing

  private func panel(_ parts: [Figure], claim: Claim?) -> Figure {
    .panel(
      Figure.Panel(
        title: kind.rawValue, subject: subject, body: .stack(parts), claim: claim,
        keys: target?.keys ?? []))
  }

  private func readCount(ofFirst keyCount: Int) -> Int {
    keys.prefix(keyCount).reduce(0) { $0 + $1.versionCount }
  }

  /// The key that was merged last is at the top of the table, where a small pane shows it.
  private func frame(at stage: Stage) -> Figure {
    let total = progress?.readEntryCount ?? 0
    var (shown, count) = (keys, total)
    if case .merging(let keyCount) = stage {
      (shown, count) = (Array(keys.prefix(keyCount)), readCount(ofFirst: keyCount))
    }
    let bar = Bar(
      "merge", fraction: Double(count) / Double(max(1, total)),
      text: "\(count) of \(Self.entries(total))", role: .accent)
    return panel(
      [.lanes(lanes(at: stage)), .bars([bar]), table(of: shown.reversed(), isComplete: false)],
      claim: stage == .installed ? claim : nil)
  }

  private func lanes(at stage: Stage) -> [Lane] {
    let axis = KeyAxis(inputs + outputs, others: memtableBounds) { boundLabels[$0] ?? "" }
    func lanes(_ side: String, _ tables: [TableSummary], _ role: Figure.Role) -> [Lane] {
      let shown = tables.prefix(Self.laneCountMax).map {
        axis.lane("\(side) L\($0.level) #\($0.number)", $0, role)
      }
      let more = Lane("\(side) +\(tables.count - shown.count) more", marks: [], background: .blank)
      return shown + (tables.count > shown.count ? [more] : [])
    }
    let inputRole: Figure.Role = stage == .installed ? .dim : .accent
    var result = lanes("in ", inputs, inputRole)
    if let memtable, let smallest = memtable.smallest, let largest = memtable.largest {
      result.append(
        Lane(
          "in  memtable", marks: [axis.mark(from: smallest, to: largest, inputRole)],
          background: .blank, note: FigureText(ByteText.size(memtable.sizeBytes), .dim)))
    }
    let isDurable = stage == .synced || stage == .installed
    return result
      + lanes("out", outputs, .good).map { lane in
        isDurable ? lane : Lane(lane.name, marks: [], note: FigureText("writing", .warning))
      }
  }

  private func table(of keys: [Key], isComplete: Bool = true) -> Figure {
    let rows = keys.flatMap { key in
      key.versions.map { version in
        let isKept = version.disposition == .written || version.disposition == .expired
        let dispositionText = FigureText(Self.text(of: version.disposition), isKept ? .good : .bad)
        return FigureTable.Row(
          styled: [key.text, version.value, version.source].map { FigureText($0) } + [
            dispositionText
          ],
          role: isKept ? .plain : .dim)
      }
    }
    let tombstones = deletions.map { deletion in
      let result = Self.text(of: deletion.isKept ? .written : .purged)
      return FigureTable.Row(
        styled: [
          FigureText(deletion.key), FigureText("✝ " + deletion.kind), "",
          FigureText(result, deletion.isKept ? .good : .bad),
        ], role: deletion.isKept ? .plain : .dim)
    }
    return .table(
      FigureTable(
        [.init("key"), .init("value"), .init("from"), .init("result")], rows: rows + tombstones,
        omittedCount: isComplete ? (progress?.readEntryCount ?? 0) - rows.count : 0,
        omittedWhat: "more entries"))
  }

  private static func text(of disposition: MergeRecord.Disposition) -> String {
    switch disposition {
    case .written: "✓ written"
    case .expired: "✝ expired, written as a tombstone"
    case .overwritten: "✗ overwritten"
    case .deleted: "✗ deleted by a tombstone"
    case .purged: "✗ tombstone purged"
    }
  }
}
