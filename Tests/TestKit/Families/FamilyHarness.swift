import EngineAPI
import EngineHost
import Foundation
import Rendering
import Testing

/// A test harness for any family: a host on an in-memory disk, driven by lines of input.
///
/// A new engine needs no harness of its own. Its tests are golden scripts, manual pages and a
/// ``Workload``:
///
///     let harness = try FamilyHarness(.queue)
///     try script.check(beforeBlock: harness.reset, harness.run)
///     try FamilyHarness.checkReplays(.queue, workload, seeds: 25)
///     try FamilyHarness.checkFaults(.queue, workload)
///
/// | Line | Effect |
/// | --- | --- |
/// | `get a` | runs a statement in the session `main` |
/// | `B: get a` | runs it in the session `B`, which is opened if necessary |
/// | `\advance 500` | advances the clock by 500 ms |
/// | `\crash`, `\restart`, `\undo`, `\redo` | same as the shell commands |
/// | `\checkpoint`, `\flush`, `\compact` | runs a maintenance task |
/// | `\why`, `\view TOPIC …`, `\recovery` | shows a view |
/// | `\items TOPIC … [/ KEY …]` | lists a view's items, with their marks since the last `\items` |
/// | `\prove` | tests the claim of the last view |
/// | `\close B` | closes a session |
/// | `\width 40` | truncates results at 40 columns until the next reset; by default none is |
///
/// A line's output is its terminal text, followed by any other events, each labeled with its
/// session.
public final class FamilyHarness {
  public let family: Family
  public private(set) var host: EngineHost
  private let clock = VirtualClock()
  private var renderer = Renderer.unlimited()
  private var last: HostedSession?
  /// Recomputes the most recently shown view.
  private var lastView: (() throws(EngineError) -> (any ViewModel)?)?
  /// Whether the last line failed with a disk error.
  private var hadDiskError = false

  public init(_ family: Family, disk: any Disk = MemoryDisk()) throws {
    self.family = family
    let configuration = EngineHost.Configuration(
      family: family, clock: WorkbenchClock(virtual: clock),
      budget: StatementBudget(interrupt: InterruptFlag()), seed: 1)
    host = try EngineHost(configuration, disk: disk)
  }

  /// Resets the host to an empty state.
  public func reset() throws {
    renderer = .unlimited()
    try host.reset()
  }

  /// Runs a line and returns its output.
  public func run(_ line: String) -> String {
    let output = TextBuffer()
    hadDiskError = false
    do throws(EngineError) {
      if line.hasPrefix("\\") {
        try runCommand(line.dropFirst().split(separator: " ").map(String.init), to: output)
      } else {
        try renderer.render(try execute(line), to: output)
        renderer.render(
          noticesOf: .tag("", notices: last?.session.takeNotices().map { Notice($0) } ?? []),
          to: output)
      }
    } catch {
      hadDiskError = error.category == .device
      renderer.render(error, in: line, to: output)
    }
    for event in host.takeEvents() { render(event, to: output) }
    let lines = output.text.split(separator: "\n", omittingEmptySubsequences: false)
    return lines.map { line in
      String(line[..<(line.lastIndex { $0 != " " }.map(line.index(after:)) ?? line.startIndex)])
    }
    .joined(separator: "\n").trimmingCharacters(in: .newlines)
  }

  private func execute(_ line: String) throws(EngineError) -> Outcome {
    var (name, text) = (HostedSession.mainName, line)
    if let colon = line.firstIndex(of: ":"), !line[..<colon].isEmpty,
      line[..<colon].allSatisfy({ $0.isLetter || $0.isNumber }),
      line[colon...].hasPrefix(": ")
    {
      (name, text) = (String(line[..<colon]), String(line[colon...].dropFirst(2)))
    }
    let hostedSession = try host.hostedSession(named: name)
    last = hostedSession
    let bytes = Array(text.utf8)
    return try host.execute(bytes.span, in: hostedSession)
  }

  private func runCommand(_ words: [String], to output: any TextOutput) throws(EngineError) {
    let rest = Array(words.dropFirst())
    // These commands replace the engine, which invalidates the last statement's session.
    if let word = words.first, ["crash", "restart", "undo", "redo"].contains(word) { last = nil }
    switch words.first {
    case "advance":
      guard let milliseconds = Int64(rest.first ?? "0") else {
        throw EngineError("usage", .usage, "\\advance needs a number of milliseconds")
      }
      clock.advance(byMilliseconds: milliseconds)
      try host.advance()
    case "width":
      guard let width = rest.first.flatMap({ Int($0) }) else {
        throw EngineError("usage", .usage, "\\width needs a number of columns")
      }
      renderer = .terminal(width: width)
    case "crash": try host.crash()
    case "restart": try host.restart()
    case "undo":
      guard let position = host.journal.undoPosition(stepCount: 1, skipsIdle: true) else {
        throw EngineError("history", .usage, "nothing has been changed yet")
      }
      try host.rewind(to: position)
    case "redo": try host.redo()
    case "checkpoint": try renderer.render(try host.perform(.checkpoint), to: output)
    case "flush": try renderer.render(try host.perform(.flush), to: output)
    case "compact": try renderer.render(try host.perform(.compact(oneStep: false)), to: output)
    case "close":
      if let session = rest.first.flatMap(host.existingSession(named:)) { host.close(session) }
    case "why": try show(to: output) { [unowned self] () in last?.session.why() }
    case "recovery": try show(to: output) { [unowned self] () in host.engine.recovery }
    case "view":
      try show(to: output) { [unowned self] () throws(EngineError) in
        try host.engine.viewModel(of: rest.first ?? "", arguments: Array(rest.dropFirst()))
      }
    case "items": renderer.render(try itemsFigure(rest), to: output)
    case "prove":
      guard let claim = try lastView?()?.claim, case .experiment(let experiment) = claim.basis
      else {
        return output.write("nothing to try\n")
      }
      let proof = try host.run(experiment, for: claim.words, brief: Renderer.brief)
      renderer.render(proof.figure(), to: output)
    default: throw EngineError("usage", .usage, "the harness has no command '\(words.first ?? "")'")
    }
  }

  private func show(
    to output: any TextOutput, _ look: @escaping () throws(EngineError) -> (any ViewModel)?
  ) throws(EngineError) {
    self.lastView = look
    if let viewModel = try look() { renderer.render(viewModel.figure(), to: output) }
  }

  private func render(_ event: HostEvent, to output: any TextOutput) {
    let own = TextBuffer()
    let session: HostedSession
    switch event {
    case .finished(let hostedSession, let result):
      session = hostedSession
      do throws(EngineError) { try renderer.render(try result.get(), to: own) } catch {
        renderer.render(error, in: "", to: own)
      }
    case .pushed(let hostedSession, let push):
      session = hostedSession
      renderer.render(push, to: own)
    }
    for line in own.text.split(separator: "\n") { output.write("\(session.name)> \(line)\n") }
  }
}

/// Checks that every family must pass.
extension FamilyHarness {
  /// Checks that replaying the same statements on the same image gives the same state.
  public static func checkReplays(
    _ family: Family, _ workload: Workload, seeds: Int,
    sourceLocation: SourceLocation = #_sourceLocation
  ) {
    let property = ReplayProperty(family, workload)
    forAll(
      seeds: seeds, sourceLocation: sourceLocation,
      generate: { property.steps(&$0, countMax: 60) }, holds: property.mismatch(after:))
  }

  /// Checks that no acknowledged write is lost or partially applied, after a failure of any disk
  /// operation or a crash at any point.
  /// - Parameter normalize: removes from a result the effects of background work, such as log
  ///   compaction, which a failed disk operation may postpone. Crashes alone are compared exactly.
  /// - Returns: the number of faults and crash points tested.
  @discardableResult public static func checkFaults(
    _ family: Family, _ workload: Workload, seed: UInt64 = 1, oneIn stride: Int = 1,
    ignoringBackgroundWork normalize: @escaping (_ query: String, _ result: String) -> String = {
      $1
    },
    sourceLocation: SourceLocation = #_sourceLocation
  ) throws -> Int {
    let refused = "refused by the disk: "
    var random = SeededRandom(seed: seed)
    let lines = workload.setup + (0..<30).map { _ in workload.statement(&random) }
    func loop(_ normalize: @escaping (String, String) -> String) -> FaultLoop<[String]> {
      FaultLoop(lines, isRefusal: { $0.hasPrefix(refused) }) { disk in
        let harness = try FamilyHarness(family, disk: disk)
        return .init(
          run: { line in
            let output = harness.run(line)
            return harness.hadDiskError ? refused + output : output
          },
          contents: {
            (workload.sessionSetup + workload.queries).map { normalize($0, harness.run($0)) }
          })
      }
    }
    let reports = [
      try loop(normalize).failEveryOperation(oneIn: stride),
      try loop { $1 }.crashEverywhere(tearCount: 3, oneIn: stride),
    ]
    for failure in reports.compactMap(\.failure) {
      Issue.record(
        Comment(rawValue: "\(family.name): \(failure)"), sourceLocation: sourceLocation)
    }
    return reports.reduce(0) { $0 + $1.trialCount }
  }
}
