import EngineAPI

extension FollowedWriteViewModel {
  private static let sstableCountMax = 3

  /// The widths beside the small and the large circle: of the circle, and of each node's column.
  private static let columns = (small: (ring: 22, node: 16), large: (ring: 30, node: 19))

  /// The ring, and beside it a column for each replica, in the order in which a write is stored.
  ///
  ///       ⡠⠒●⠒⢄     │ n1 ● replica 3 │ n3 ● replica 1
  ///      ●     ◆    │┄ commit log ┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄
  ///       ⠑⠤●⠤⠊     │+✓ 1 qty=9      │+· 1 qty=9
  func figure() -> Figure {
    let keys =
      Figure.Key.nodeFaults + [
        .init("w", "wait 1 s", "\\advance 1s"), .init("f", "flush", "\\flush"),
        .init("c", "compact", "\\compact"),
      ]
    let invitation = Figure.notes([
      .init("", FigureText("Write a row, and this view follows it to each replica's disk.", .dim))
    ])
    let body: Figure =
      key == nil
      ? .beside([ring.circle(rows: 7), invitation])
      : .stack([picture(.small, of: replicas.map(\.name)), .notes(notes)])
    var panel = Figure.Panel(
      title: "write", subject: key == nil ? family : "\(family):\(subject)",
      facts: key == nil
        ? [] : [isFromLoad ? "+ marks a write of the load" : "+ marks the last write"],
      body: body, claim: claim, keys: keys, participants: nodes.map(\.name))
    panel.forms = [.init(.point, key == nil ? invitation : summary)] + pictures
    return .panel(panel)
  }

  private var ring: RingDrawing {
    RingDrawing(nodes: nodes, key: key, replicationFactor: key == nil ? nil : replicas.count)
  }

  /// The small forms leave out the nodes that are no replicas.
  private var pictures: [Figure.Form] {
    let all = nodes.map(\.name)
    let own = key == nil ? Array(all.prefix(3)) : replicas.map(\.name)
    func form(_ worth: Figure.Worth, _ size: StorageGrid.Size, _ names: [String]) -> Figure.Form {
      let columns = size.listsSSTables ? Self.columns.large : Self.columns.small
      let ring = columns.ring + (size == .huge ? 4 : 0)
      return .init(worth, columnsMin: ring + columns.node * names.count, picture(size, of: names))
    }
    return [
      form(.context, .tiny, own), form(.context, .small, own), form(.detail, .large, own),
      form(.detail, .large, all), form(.detail, .huge, all),
    ]
  }

  private func picture(_ size: StorageGrid.Size, of names: [String]) -> Figure {
    var ring = ring
    let columns = size.listsSSTables ? Self.columns.large : Self.columns.small
    var lines = ring.walk(isShort: !size.listsSSTables, columnsMax: columns.ring - 1)
    if key == nil { lines = [FigureText("Write a row.", .dim)] }
    if size.listsSSTables, let key {
      ring.storedKeys = storedKeys.filter { $0.token != key.token }
      let names: [FigureText] = [
        "\("key", .dim)   \("◆ \(key.text.prefix(20))", .accent)", "\("token", .dim) \(key.token)",
      ]
      lines = names + [""] + lines + ["", outcome]
    } else if size != .tiny, key != nil {
      lines.append(shortOutcome)
    }
    let left = Figure.stack([
      ring.circle(rows: size.circleRows), .notes(lines.map { .init("", $0) }),
    ])
    return .beside([left, .grid(StorageGrid(self, size: size).figure(of: names))])
  }

  /// The partition keys in the memtables and SSTables, if they are few.
  private var storedKeys: [(text: String, token: Int64)] {
    let rows = storage.compactMap(\.self).flatMap { $0.memtable + $0.sstables.flatMap(\.rows) }
    let keys = Dictionary(rows.map { ($0.token, String($0.key.prefix { $0 != ":" })) }) { $1 }
    return keys.count > 16 ? [] : keys.map { ($0.value, $0.key) }.sorted { $0.1 < $1.1 }
  }

  private var summary: Figure {
    let walk = ring.walk(isShort: true).first ?? ""
    return .stack([.notes([.init("key \(key?.text ?? "")", "\(walk)  \(shortOutcome)")]), table])
  }

  private var shortOutcome: FigureText {
    switch isAcknowledged {
    case true?:
      "\("✓ " + level, .good): \(acknowledgers.isEmpty ? "a hint" : acknowledgers.inProse)"
    case false?: FigureText("✗ \(level) timed out", .bad)
    case nil: FigureText("\(level) waits", .warning)
    }
  }

  private var table: Figure {
    let headings: [FigureTable.Heading] = [
      .init("replica"),
      .init("commit log", meaning: "on disk once it is synced, every second in Loupe"),
      .init("memtable", meaning: "in memory; the percentage says how full it is"),
      .init("SSTables", meaning: "immutable files on disk, by number"),
    ]
    let rows = replicas.map { replica in
      let state = FigureText(replica.state, replica.state == "up" ? .dim : .bad)
      let name: FigureText = "\(replica.name, .participant(replica.name)) \(state)"
      return FigureTable.Row(styled: [name] + cells(of: replica), item: replica.name)
    }
    return .table(FigureTable(headings, rows: rows))
  }

  private func cells(of replica: ReplicaState) -> [FigureText] {
    let log: FigureText =
      switch replica.log {
      case .absent: FigureText("not received", .dim)
      case .unsynced: FigureText("◆ not synced", .warning)
      case .synced: FigureText("◆ synced", .good)
      case .discarded: FigureText("flushed", .dim)
      case .lost: FigureText("✗ lost", .bad)
      }
    guard let location = replica.location else {
      let none = FigureText("-", .dim)
      return [log, none, replica.log == .discarded ? FigureText("◆ on disk", .good) : none]
    }
    let fill = "\(location.memtablePercent)% full"
    let memtable =
      location.isInMemtable ? FigureText("◆ " + fill, .accent) : FigureText("  " + fill, .dim)
    // The files with the write are always listed, and then the newest ones.
    let others = location.allSSTables.filter { !location.sstables.contains($0) }
    let shown = (location.sstables + others.reversed()).prefix(Self.sstableCountMax).sorted()
    var files = shown.map {
      location.sstables.contains($0) ? FigureText("◆#\($0)", .good) : FigureText("#\($0)", .dim)
    }
    let moreCount = location.allSSTables.count - shown.count
    if moreCount > 0 || files.isEmpty {
      files.append(FigureText(files.isEmpty ? "none" : "+\(moreCount)", .dim))
    }
    return [log, memtable, FigureText(joining: files, separator: " ")]
  }

  private var outcome: FigureText {
    let responses = acknowledgers.isEmpty ? "a hint" : acknowledgers.inProse
    let counts = "\(level) needs \(requiredCount)"
    return switch isAcknowledged {
    case true?: "\("✓ acknowledged", .good): \(counts), got \(responses)"
    case false?: "\("✗ timed out", .bad): \(counts), got \(acknowledgers.inProse)"
    case nil: "\("waiting", .warning): \(counts)"
    }
  }

  private var notes: [FigureNote] {
    var notes = [
      FigureNote("write", "\("◆ key \(key?.text ?? "")", .accent): \(value)"),
      FigureNote("client", outcome),
    ]
    for replica in replicas {
      if !replica.hintHolders.isEmpty, !replica.hasWrite {
        notes.append(
          .init(
            replica.name, FigureText("a hint waits on \(replica.hintHolders.inProse)", .warning)))
      } else if let arrival = replica.arrival, replica.hasWrite {
        notes.append(.init(replica.name, FigureText("received it \(arrival)")))
      } else if !replica.hasWrite, !holders.isEmpty, isAcknowledged != nil,
        replica.location?.isReplaced != true
      {
        notes.append(
          .init(
            replica.name,
            FigureText(
              isRecent && replica.log == .absent
                ? "lacks it; no hint yet" : "lacks it, and has no hint", .warning)))
      }
    }
    guard wasSyncOverdue else { return notes }
    return notes + [.init("log", FigureText("synced at once, since a sync was overdue", .dim))]
  }
}
