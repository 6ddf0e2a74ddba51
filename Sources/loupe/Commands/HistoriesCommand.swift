import ConsistencyCheckers
import EngineAPI
import Experiments
import POSIX
import Rendering
import Shell

/// `loupe histories FILE…`: a line of verdicts for each history, in order.
struct HistoriesCommand {

  private let output: DescriptorOutput
  private let errors: DescriptorOutput
  /// Draws witnesses; nil if only the verdicts are wanted.
  private let renderer: Renderer?

  /// - Parameter explains: draws witnesses even if the output is not a terminal.
  init(output: DescriptorOutput, errors: DescriptorOutput, explains: Bool) {
    (self.output, self.errors) = (output, errors)
    let presentation = TerminalState.presentation(of: STDOUT_FILENO)
    renderer = explains || presentation.isTerminal ? Renderer(presentation) : nil
  }

  func check(_ paths: [String]) -> ExitStatus {
    let files = DirectoryFiles(interrupt: Signals.interrupt)
    let budget = StatementBudget(interrupt: Signals.interrupt)
    var status = ExitStatus.ok
    for path in paths {
      let text: String
      do throws(EngineError) {
        text = try String(fileContents: try files.contents(of: path, budget), path: path)
      } catch {
        errors.write("loupe: \(error.message)\n")
        return .cannotOpen
      }
      status.record(check(Array(text.utf8), at: path))
    }
    return status
  }

  private func check(_ bytes: [UInt8], at path: String) -> ExitStatus {
    do throws(EngineError) {
      if let history = try HistoryChecker.History(jepsen: bytes, id: path) {
        return try check(history, at: path)
      }
    } catch {
      errors.write("\(path): \(error.message)\n")
      return .statementFailed
    }
    guard bytes.contains(where: { $0 > 0x20 }) else {
      errors.write("\(path): the file has no history\n")
      return .checkIncomplete
    }
    var status = ExitStatus.ok
    for (index, line) in bytes.split(separator: 0x0A, omittingEmptySubsequences: false).enumerated()
    where line.contains(where: { $0 > 0x20 }) {
      let location = "\(path):\(index + 1)"
      do throws(EngineError) {
        status.record(try check(try HistoryChecker.History(line: Array(line)), at: location))
      } catch {
        errors.write("\(location): \(error.message)\n")
        status.record(.statementFailed)
      }
    }
    return status
  }

  private func check(_ history: HistoryChecker.History, at location: String) throws(EngineError)
    -> ExitStatus
  {
    let clock = SystemClock()
    let start = clock.monotonicNanoseconds
    let verdict = try HistoryChecker.check(history)
    let microseconds = (clock.monotonicNanoseconds - start) / 1000
    let took = JSON.Member("microseconds", .int(microseconds))
    let judgment = Self.judgment(
      of: verdict.filter { $0.name != "id" },
      observationCount: try HistoryChecker.observationCount(in: history))
    let summary = JSON.Member("judgment", JSON(reflecting: judgment))
    output.write(JSON.object(verdict + [took, summary]).serialized() + "\n")
    let isViolated = verdict.contains { $0.value == false && !$0.name.hasPrefix("G1") }
    if let renderer, isViolated, let witness = try HistoryChecker.witness(in: history) {
      renderer.render(Self.figure(of: witness, at: location), to: output)
    }
    return judgment.isViolated ? .checkFailed : judgment.evidence == nil ? .checkIncomplete : .ok
  }

  private static func judgment(of verdict: [JSON.Member], observationCount: Int) -> Judgment {
    var check = Check(.serialOrder, of: "operation")
    check.examine(observationCount)
    // G1a and G1b are anomalies, and the other members are properties.
    for member in verdict where member.value == .bool(member.name.hasPrefix("G1")) {
      let name = member.value == true ? member.name : "violation of \(member.name)"
      check.report(Anomaly(name, witness: "\(member.name) is \(member.value.serialized())"))
    }
    let strongest = ["linearizable", "strict_serializable"]
    let isDecided =
      verdict.contains { strongest.contains($0.name) && $0.value == true }
      || !verdict.contains { $0.value == .null }
    if !isDecided { check.withhold(because: "a property is undecided") }
    return check.conclude(ifEmpty: "no operation has observed the data")
  }

  private static func figure(of witness: Witness, at location: String) -> Figure {
    let intervals = witness.entries.map {
      SpaceTimeDiagram.Interval(
        client: $0.client, start: $0.start, end: $0.end, label: $0.label, isWitness: $0.isMarked)
    }
    let notes = witness.entries.filter(\.isMarked).sorted { $0.start < $1.start }.map { entry in
      let times = "(time \(entry.start) to \(entry.end.map { "\($0)" } ?? "unknown"))"
      return FigureNote(entry.client, "\(entry.detail) \(times, .dim)")
    }
    return .panel(
      Figure.Panel(
        title: witness.name, subject: location,
        body: SpaceTimeDiagram(intervals, notes: notes).figure,
        claim: Claim(witness.explanation, .observation)))
  }
}
