import EngineAPI
import Simulation

extension LabRun {
  private static let frameCountMax = 400

  /// A frame for each fault, operation, new message and disk call, and one for the violation.
  func playForFrames(_ judge: LabJudge) -> [Playback.Frame] {
    guard let violation = play(), let log else { return [] }
    let listed = Set(log.events.filter { $0.kind == .essential }.compactMap(\.operation))
      .union(violation.operations)
    let all = (0..<eventCount(until: violation)).filter {
      ![.routine, .disk].contains(log.events[$0].kind)
        && log.events[$0].operation.map(listed.contains) != false
    }
    let isMinor = { [.detail, .output].contains(log.events[$0].kind) }
    let chosen = (all.filter(isMinor).thinned(to: Self.frameCountMax) + all.filter { !isMinor($0) })
      .sorted().suffix(2 * Self.frameCountMax)
    let events = chosen.map { log.events[$0] }
    var recording = log.recorder.recording
    recording.operations = listed.sorted().map { operations[$0] }.map {
      .init(
        client: "c\($0.index + 1)", request: $0.text, start: $0.call.time, end: $0.end?.time,
        response: $0.outcomeText, hasSucceeded: $0.result != nil)
    }
    var frames: [Playback.Frame]
    if workload.hasDisk {
      // A long run has too many events to draw each, so a second run draws the chosen ones.
      let run = LabRun(measuresCosts ? nil : schedule, for: judge, keepsLog: true)
      run.log?.framedEvents = Set(chosen)
      _ = run.play()
      frames = zip(events, run.log?.disks ?? []).map {
        Playback.Frame($0.text, $1, isFault: $0.kind == .fault)
      }
    } else {
      frames = recording.frames(at: events.map { ($0.nanoseconds, $0.text, $0.kind == .fault) })
    }
    for index in frames.indices { frames[index].label = "" }
    guard let last = frames.last else { return [] }
    var end = Playback.Frame("Violation: \(violation.explanation)", last.figure, isFault: true)
    end.label = "violation"
    return frames + [end]
  }

  var diskFigure: Figure {
    func tail(_ text: String) -> String {
      (text.utf8.count > 60 ? "…" : "") + text.suffix(60).replacing("\n", with: "↵")
    }
    let rows = disk.files.sorted { $0.key < $1.key }.suffix(30).map { name, file in
      FigureTable.Row(styled: [
        FigureText(name), FigureText(tail(file.synced), .good),
        FigureText(tail(file.unsynced), .warning),
      ])
    }
    let table = FigureTable(
      [.init("file"), .init("synced"), .init("not synced")], rows: rows,
      omittedCount: disk.files.count - rows.count, omittedWhat: "files")
    return .stack([.text("n1 \(world.members[0].node.shown)"), .table(table)])
  }
}
