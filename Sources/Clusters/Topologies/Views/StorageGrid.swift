import EngineAPI

/// The commit log, the memtable and the SSTables of some nodes, side by side. The log is in the
/// order of arrival, and the others are in the order of the tokens.
struct StorageGrid {
  typealias Line = FigureGrid.Line

  enum Size {
    case tiny, small, large, huge

    /// The lines of each section, without the memtable's bar.
    var lineCounts: (log: Int, memtable: Int, sstables: Int) {
      switch self {
      case .tiny: (2, 1, 2)
      case .small: (2, 3, 2)
      case .large: (5, 3, 8)
      case .huge: (10, 6, 16)
      }
    }

    var circleRows: Int { self == .huge ? 13 : self == .large ? 11 : 7 }
    /// Whether each row of an SSTable has a line of its own.
    var listsSSTables: Bool { self == .large || self == .huge }
  }

  /// One node's part of the view.
  private struct Column {
    let node: RingViewModel.Node
    let replica: FollowedWriteViewModel.ReplicaState?
    /// Nil while the node is stopped.
    let storage: NodeStorage?
    /// The flush or compaction that has just moved the write.
    let merge: NodeStorage.Merge?
  }

  private let view: FollowedWriteViewModel
  private let size: Size

  init(_ view: FollowedWriteViewModel, size: Size) {
    self.view = view
    self.size = size
  }

  func figure(of names: [String]) -> FigureGrid {
    let columns = view.nodes.enumerated().filter { names.contains($1.name) }.map { index, node in
      Column(
        node: node, replica: view.replicas.first { $0.name == node.name },
        storage: index < view.storage.count ? view.storage[index] : nil,
        merge: view.merge(on: node.name))
    }
    let limit = view.storage.compactMap { $0?.memtableRowCountMax }.first
    let flush = limit.map { "; flushed at \(counted($0, "row"))" } ?? ""
    let hasTombstone = columns.contains {
      $0.storage?.memtable.contains(where: \.isDeletion) == true
    }
    let legend = hasTombstone ? "; ✝ deletes" : flush
    let (counts, isLong) = (size.lineCounts, size.listsSSTables)
    return FigureGrid(
      headings: columns.map(heading), items: columns.map(\.node.name),
      sections: [
        .init(
          "commit log\(isLong ? ", in order of arrival" : ""): ✓ on disk, · not synced",
          cells: columns.map(log), lineCountMin: counts.log),
        .init(
          "memtable\(isLong ? ", in memory" : ""): sorted by token\(legend)",
          cells: columns.map(memtable), lineCountMin: 1 + counts.memtable),
        .init(
          "SSTables\(isLong ? ", immutable files" : ""): newest first; ✗ is overwritten",
          cells: columns.map(sstables), lineCountMin: counts.sstables),
      ])
  }

  private func heading(of column: Column) -> Line {
    let node = column.node
    let name = FigureText("\(node.name) \(node.symbol)", node.color)
    guard node.state == "up" else { return Line("\(name) \(node.state, node.role)") }
    guard let key = view.key else { return Line(name) }
    if let index = key.replicas.firstIndex(where: { $0.name == node.name }) {
      return Line("\(name) replica \(index + 1)")
    }
    var line = Line("\(name) \("not a replica", .dim)")
    line.shorter = ["\(name) \("no replica", .dim)"]
    return line
  }

  private func line(of row: NodeStorage.Row, after prefix: FigureText = "", isDim: Bool = false)
    -> Line
  {
    let role: Figure.Role = row.hasWrite ? .accent : isDim || row.isOverwritten ? .dim : .plain
    let key = row.key + (row.isOverwritten ? "✗" : "")
    return Line("\(prefix)\("\(key) \(row.cells)", role)", mark: row.hasWrite ? .added : nil)
  }

  /// Only the keys: `[1 9✗ 12]`.
  private func keys(of rows: [NodeStorage.Row], after prefix: FigureText = "") -> Line {
    let keys = rows.map { row in
      FigureText(
        row.key + (row.isOverwritten ? "✗" : row.isDeletion ? "✝" : ""),
        row.hasWrite ? .accent : row.isOverwritten ? .dim : .plain)
    }
    let marked = rows.firstIndex(where: \.hasWrite)
    func text(count: Int) -> FigureText {
      let end = max(count, (marked ?? 0) + 1)
      let (before, after): ([FigureText], [FigureText]) = (
        end > count ? ["…"] : [], end < keys.count ? ["…"] : []
      )
      return "\(prefix)[\(FigureText(joining: before + keys[end - count..<end] + after))]"
    }
    var line = Line(text(count: keys.count), mark: marked == nil ? nil : .added)
    line.shorter = (1..<min(keys.count, 12)).reversed().map(text)
    return line
  }

  /// At most `count` lines, with the marked one, and `…` in place of the others.
  private func window(of lines: [Line], count: Int) -> [Line] {
    guard lines.count > count else { return lines }
    let marked = lines.firstIndex { $0.mark != nil } ?? 0
    let start = max(0, min(marked - (count - 2), lines.count - (count - 1)))
    return lines[start..<start + count - 1] + [Line(FigureText("… more", .dim))]
  }

  // MARK: - Sections

  private func log(of column: Column) -> [Line] {
    let note = logNote(of: column).map { [Line($0)] } ?? []
    let records = column.storage?.records ?? []
    // Under a load, newer records follow the write.
    let end = records.lastIndex { $0.row.hasWrite }.map { $0 + size.lineCounts.log - note.count }
    let shown = records.prefix(end ?? records.count).suffix(size.lineCounts.log - note.count)
    return shown.map { record in
      let state = record.isSynced ? FigureText("✓ ", .good) : FigureText("· ", .warning)
      return line(of: record.row, after: state, isDim: record.isReleased)
    } + note
  }

  /// What the records do not show about the write.
  private func logNote(of column: Column) -> FigureText? {
    guard let replica = column.replica else { return nil }
    if !replica.hasWrite, !replica.hintHolders.isEmpty {
      return FigureText("hint on \(replica.hintHolders.inProse)", .warning)
    }
    let isListed = column.storage?.records.contains(where: \.row.hasWrite) == true
    switch replica.log {
    case .lost: return FigureText("✗ lost it", .bad)
    case .absent where replica.hasWrite: return nil
    case .absent:
      guard view.isAcknowledged != nil else { return nil }
      return FigureText(view.isRecent ? "not here yet" : "missed it", .warning)
    case .discarded: return FigureText("truncated", .dim)
    // The node is stopped, or newer records have pushed the write's out of the list.
    case .synced where !isListed: return FigureText("✓ has it", .good)
    case .unsynced where !isListed: return FigureText("· has it", .warning)
    case .synced where column.merge != nil && size.listsSSTables:
      return FigureText("▲ no longer needed", .dim)
    case .synced, .unsynced:
      let route = replica.arrival?.split(separator: " at ").first
      return route.map { FigureText("▲ \($0)", .dim) }
    }
  }

  private func memtable(of column: Column) -> [Line] {
    guard let storage = column.storage else { return [] }
    let fill =
      storage.memtableRowCountMax.map { "\(storage.memtableRowCount ?? 0)/\($0)" }
      ?? "\(storage.memtablePercent)%"
    let bar = FigureText.bar(Double(storage.memtablePercent) / 100, columns: 8, .accent)
    let (first, count) = (Line("\(bar) \(fill)"), size.lineCounts.memtable)
    if let merge = column.merge, merge.inputs.isEmpty, storage.memtable.isEmpty {
      let arrow =
        count == 1
        ? [merge.wasFull ? "▼ was full" : "▼ flushed"]
        : merge.wasFull ? ["┃ was full,", "┃ so flushed", "▼"] : ["┃", "┃ flushed", "▼"]
      return [first] + arrow.map { Line(FigureText($0, .warning)) }
    }
    guard count > 1 else {
      return [first] + (storage.memtable.isEmpty ? [] : [keys(of: storage.memtable)])
    }
    return [first] + window(of: storage.memtable.map { line(of: $0) }, count: count)
  }

  private func sstables(of column: Column) -> [Line] {
    guard let storage = column.storage else { return [] }
    let count = size.lineCounts.sstables
    let listsRows =
      size.listsSSTables && storage.sstables.reduce(0) { $0 + max(1, $1.rows.count) } <= count
    var lines = storage.sstables.flatMap { file -> [Line] in
      let name = FigureText("#\(file.number) ", .good)
      guard !file.rows.isEmpty else {
        let hasWrite = column.replica?.location?.sstables.contains(file.number) == true
        return [Line("\(name)\(counted(file.cellCount, "cell"))", mark: hasWrite ? .added : nil)]
      }
      guard listsRows else { return [keys(of: file.rows, after: name)] }
      let indent = FigureText(String(repeating: " ", count: name.plain.count))
      return file.rows.enumerated().map { line(of: $1, after: $0 == 0 ? name : indent) }
    }
    let omitted =
      storage.sstableCount - (listsRows ? storage.sstables.count : min(lines.count, count))
    if omitted > 0 {
      let kept = listsRows ? lines.count : min(lines.count, count - 1)
      let more = storage.sstableCount - (listsRows ? storage.sstables.count : kept)
      return lines.prefix(min(kept, count - 1)) + [Line(FigureText("… \(more) older", .dim))]
    }
    if let merge = storage.lastMerge, !merge.inputs.isEmpty, lines.count < count {
      let inputs = merge.inputs.map { "#\($0)" }.joined(separator: " ")
      let verb = merge.inputs.count == 1 ? "rewrote" : "merged"
      lines.append(Line(FigureText("\(verb) \(inputs)", .warning)))
    }
    return lines
  }
}
