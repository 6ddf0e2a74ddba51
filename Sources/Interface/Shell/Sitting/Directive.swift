import Rendering
import DateTime
import EngineHost
import EngineAPI
import Simulation
import Workbench

/// A line of a recording that repeats what nobody typed. It has the form of a comment.
///
///     #! seed=4711 clock=2027-01-04T14:00:00.000Z
///     #! +3.214s        a pause
///     #! cancel sql/B   Ctrl-C
///     #! fails sql/B    a blocked statement fails, as it did in the recording
///     #! step sql       the step of a change that is left out, for `\undo`
///     #! save           `\save`, to a folder in memory
enum Directive: Equatable {
  case start(seed: UInt64, milliseconds: Int64)
  case pause(milliseconds: Int64)
  case cancel(session: String)
  case failure(session: String)
  case step(family: String)
  case save

  var text: String {
    switch self {
    case .start(let seed, let time):
      "#! seed=\(seed) clock=\(InstantText.text(ofMilliseconds: time))"
    case .pause(let time): "#! +\(time / 1000).\("\(1000 + time % 1000)".dropFirst())s"
    case .cancel(let session): "#! cancel \(session)"
    case .failure(let session): "#! fails \(session)"
    case .step(let family): "#! step \(family)"
    case .save: "#! save"
    }
  }

  /// Fails for an ordinary comment.
  init?(_ line: some StringProtocol) {
    guard line.hasPrefix("#! ") else { return nil }
    let words = String(line).split(whereSeparator: \.isWhitespace).dropFirst()
    guard let first = words.first, let last = words.last, words.count <= 2 else { return nil }
    if words == ["save"] {
      self = .save
    } else if words.count == 2, first == "cancel" {
      self = .cancel(session: String(last))
    } else if words.count == 2, first == "fails" {
      self = .failure(session: String(last))
    } else if words.count == 2, first == "step" {
      self = .step(family: String(last))
    } else if words.count == 1, first.hasPrefix("+"),
      let milliseconds = Ticks.parseMilliseconds(first.dropFirst())
    {
      self = .pause(milliseconds: milliseconds)
    } else if first.hasPrefix("seed="), let seed = UInt64(first.dropFirst(5)),
      last.hasPrefix("clock="), let time = Self.milliseconds(ofInstant: last.dropFirst(6))
    {
      self = .start(seed: seed, milliseconds: time)
    } else {
      return nil
    }
  }

  /// - Parameter numbers: a seed and a time, as the log has them.
  init?(start numbers: Substring) {
    let words = numbers.split(separator: " ")
    guard words.count == 2, let seed = UInt64(words[0]), let time = Int64(words[1]),
      (0..<WorkbenchClock.lastMilliseconds).contains(time)
    else { return nil }
    self = .start(seed: seed, milliseconds: time)
  }

  private static func milliseconds(ofInstant text: Substring) -> Int64? {
    let parts = text.split { !$0.isNumber }.compactMap { Int16($0).map(Int.init) }
    guard parts.count == 7,
      case let date = CivilDate(year: parts[0], month: parts[1], day: parts[2]),
      (1970..<2500).contains(parts[0]), date.isValid
    else { return nil }
    let seconds = ((date.daysSince1970 * 24 + parts[3]) * 60 + parts[4]) * 60 + parts[5]
    return Int64(seconds * 1000 + parts[6])
  }
}

extension Directive {
  private static let replayFolder = "the replay's folder"

  /// The caller must have pinned the clock before a start.
  func apply(to console: Console) throws(EngineError) {
    let workbench = console.workbench
    switch self {
    case .start(let seed, let milliseconds):
      let seed = console.script.keepsSeed ? workbench.options.seed : seed
      workbench.startOver(seed: seed, nowMilliseconds: milliseconds)
      console.sittingLog.noteStart()
    case .pause(let milliseconds):
      try workbench.pause(milliseconds: milliseconds)
      console.show(workbench.takeEvents(), beside: nil)
    case .cancel(let label):
      let address = console.modes.runner?.address ?? workbench.currentAddress
      guard let target = workbench.address(labelled: label) else { return }
      console.switchTo(family: target.family, session: target.session)
      defer { console.switchTo(family: address.family, session: address.session) }
      let hosted = workbench.currentSessionIfOpen
      guard console.modes.runner == nil, let hosted, !hosted.isWaiting, hosted.isInTransaction
      else {
        return console.cancelCurrentWait()
      }
      // The statement that Ctrl-C has stopped is left out, but it has aborted its transaction.
      _ = TransactionSettings.runSilently("COPY;", in: hosted, workbench)
      console.sittingLog.append(SittingLine(.directive, text))
    case .failure(let label): console.script.lateFailureCounts[label, default: 0] -= 1
    case .step(let name):
      let (family, session) = (workbench.current.familyIndex, workbench.current.sessionName)
      defer { workbench.current.switchTo(family: family, session: session) }
      workbench.current.switchTo(family: try workbench.families.requireIndex(named: name))
      workbench.timeline.addPlaceholderStep(named: "(not recorded)", isIdle: false)
      console.sittingLog.append(SittingLine(.directive, text))
    case .save:
      // Data that a user goes on with must not seem to be saved, or leave a real folder.
      guard !console.printer.presentation.hasPrompt, !workbench.options.servesClients,
        workbench.store.isInMemory || workbench.store.folderPath == Self.replayFolder
      else { return console.printer.warn(["the recording's \\save is not repeated"]) }
      _ = try workbench.folders.save(
        into: DataFolder(path: Self.replayFolder, tree: MemoryFolder()))
      workbench.notices.take()
      console.sittingLog.append(SittingLine(.directive, text))
    }
  }
}

extension ScriptRunner {
  /// Handles a line that is only a comment.
  mutating func read(comment line: String) {
    guard let directive = Directive(line) else { return console.note(comment: line) }
    if case .cancel = directive {} else if runsElsewhere { return }
    if case .start(let seed, _) = directive {
      guard console.workbench.isUnused else {
        guard seed != console.workbench.options.seed, !console.script.keepsSeed else { return }
        return console.printer.warn([
          "the recording's seed applies only to an empty workbench, so random choices may differ"
        ])
      }
      let pin = console.workbench.clock.pin()
      if earlierPin == nil { earlierPin = .some(pin) }
    }
    do throws(EngineError) { try directive.apply(to: console) } catch {
      _ = recordFailure(console.report(error, in: "", at: location))
    }
  }
}
