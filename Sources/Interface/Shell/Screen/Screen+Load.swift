import EngineAPI
import EngineHost
import Rendering
import Simulation
import Topologies
import Workbench

/// Running a load in real time, with or without panes, and the panes that show it.
extension Screen {
  /// The height of the load's pane. It is fixed, so that the pane under it stays still.
  private static let loadRows = 12
  /// The least heights at which a cluster's picture and any other pane are shown under the load.
  private static let companionRowsMin = (picture: 14, other: 8)

  /// Whether time is playing under a load.
  public var isPlayingLoad: Bool {
    timedConsoles.contains { $0.player.isPlaying && $0.player.hasLoad }
  }

  /// Starts the clock for a new load, and pauses it after `\undo`, whose steps could otherwise not
  /// be redone. Called before each prompt.
  public func followLoads() {
    let players = timedConsoles.map(\.player)
    let (hadLoad, hasLoad) = (
      players.contains(where: \.hadLoad), players.contains(where: \.hasLoad)
    )
    for player in players { player.hadLoad = hasLoad }
    defer { resumeLoad() }
    guard hadLoad || hasLoad, console.player.playback == nil else { return }
    let hasFuture = players.contains {
      !$0.workbench.timeline.futureSteps(countMax: 1).steps.isEmpty
    }
    if !hasLoad || hasFuture && playing.pacer != nil {
      for player in players { player.pause() }
    } else if !hadLoad, !hasFuture, playing.script == nil {
      // A served cluster follows the real clock by itself.
      for player in players
      where player.workbench.clusters.time.map({ $0.frameDuration != nil }) ?? true {
        try? player.start(hasPrompt: true)
      }
    }
  }

  /// Called before a typed statement, during which the clock follows the system time.
  public func suspendLoad() { console.workbench.clock.release() }

  /// Called after a typed statement, whose real time the load does not make up for.
  public func resumeLoad() {
    guard isPlayingLoad else { return playing.pacer = nil }
    playing.pacer?.resume(at: console.player.stopwatch.monotonicNanoseconds)
  }

  var millisecondsToSlice: Int {
    let now = console.player.stopwatch.monotonicNanoseconds
    return Int((max(playing.pacer?.dueNanoseconds ?? now, now) - now + 999_999) / 1_000_000)
  }

  /// Advances by one slice. The sides of a comparison share it, so their clocks stay equal.
  func runLoadSlice() {
    let (players, stopwatch) = (timedConsoles.map(\.player), console.player.stopwatch)
    var pace = playing.pacer ?? LoadPacer(at: stopwatch.monotonicNanoseconds)
    let speed = players.first?.speed ?? 1
    let milliseconds = pace.nextSlice(at: stopwatch.monotonicNanoseconds, speed: speed)
    let running = players.filter {
      $0.isPlaying && ($0.hasLoad || $0.workbench.clusters.time != nil)
    }
    for player in running { player.holdClock() }
    for player in running where milliseconds > 0 {
      player.advance(by: milliseconds * Ticks.millisecond, stopsAtEvent: false)
    }
    pace.finishSlice(of: milliseconds, at: stopwatch.monotonicNanoseconds)
    if let reduced = pace.reducedSpeed, !pace.hasReportedSlowdown {
      pace.hasReportedSlowdown = true
      console.player.lines.append(
        "This machine cannot keep up with the load, so time is slowed to "
          + "\(Player.text(ofMeasuredSpeed: reduced)). The results are not affected.")
    }
    playing.pacer = pace
    guard !isPlayingLoad || running.contains(where: { !$0.isPlaying }) else { return }
    for failed in running where !failed.isPlaying && failed !== console.player {
      console.player.lines += failed.lines.suffix(1)
    }
    for player in players {
      player.pause()
      player.hadLoad = player.hasLoad
    }
    playing.pacer = nil
  }

  // Panes.

  /// Whether the default panes are shown, with the load first.
  var leadsWithLoad: Bool {
    frame.mode == .panes && console.watch.views.isEmpty && slots.first?.view?.shared == .load
  }

  /// The load, fitted to its pane.
  func loadFigure(inPane index: Int) -> Figure? {
    guard slots[index].view?.shared == .load else { return nil }
    let room = layout(frame.mode, need: transcriptNeed)
    var box = room.panes ?? size
    if focus.isZoomed, focus.pane == index {
      box = room.body
    } else if frame.mode == .comparison {
      // The most that `layOut()` gives the sides: half of the rows above the verdict.
      let verdictRows = verdict?.layOut(in: room.body, usesASCII: false) ?? 0
      let most = ScreenLayout(
        size, mode: .comparison, cardRows: cardRowCount, verdictRows: verdictRows)
      let side = (most.panes ?? size).divided(into: slots.count)[index]
      return console.comparison?.loadPanel(of: index, in: side.inner)
    } else if leadsWithLoad {
      box.rows = min(box.rows, Self.loadRows + playing.history.rows.count)
    } else if index < frame.layout.boxes.count, let last = frame.layout.boxes[index] {
      box = last
    }
    return (slots[index].side?.workbench ?? console.workbench).loads.viewModel()?
      .fitting(
        columns: box.inner.columns, rows: box.inner.rows,
        gauges: leadsWithLoad ? playing.history.rows : []
      ).figure()
  }

  /// Gives each storage pane its history, unless the load's chart above them draws it.
  func refreshHistories() {
    guard frame.mode != .comparison, console.player.playback == nil else { return }
    playing.history.record(console.workbench, isChanged: startsStep)
    for slot in slots {
      let name = gaugedName(of: slot)
      slot.pane.sparklines =
        leadsWithLoad ? [] : playing.history.sparklines { $0.panes.contains(name) }
    }
  }

  /// The gauges follow a view's default object, so a pane with arguments has no history.
  private func gaugedName(of slot: Slot) -> String {
    ViewCatalog.shortName(
      slot.view?.name ?? "", family: console.workbench.current.family?.name ?? "")
  }

  /// Puts the load on top, and one other pane under it if there is room.
  func boxesUnderLoad(in room: Area, usesASCII: Bool) -> [Area?] {
    var boxes = [Area?](repeating: nil, count: slots.count)
    guard room.rows >= 3 else { return boxes }
    let chosen = min(focus.pane ?? focus.lastPane, slots.count - 1)
    let other = min(max(1, chosen), slots.count - 1)
    let name = gaugedName(of: slots[other])
    let least = name == "cluster" ? Self.companionRowsMin.picture : Self.companionRowsMin.other
    // One node has no latencies and no failovers to draw.
    let isReplicated = console.workbench.engines.isReplicated(console.workbench.current.familyIndex)
    let rows = Self.loadRows - (isReplicated ? 0 : 2) + playing.history.rows.count
    if other > 0, room.rows >= rows + least {
      let (upper, lower) = room.split(rows: rows)
      (boxes[0], boxes[other]) = (upper, lower)
    } else {
      boxes[chosen] = room
    }
    for case (let slot, let box?) in zip(slots, boxes) {
      slot.pane.layOut(in: box, usesASCII: usesASCII)
    }
    return boxes
  }
}
