import ConsistencyCheckers
import EngineAPI
import POSIX
import Rendering
import Shell

/// `loupe histories FILE…`: a line of verdicts for each history, in order.
struct HistoriesCommand {
  private static let byteOrderMark: [UInt8] = [0xEF, 0xBB, 0xBF]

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
      var bytes: [UInt8]
      do throws(EngineError) { bytes = try files.contents(of: path, budget) } catch {
        errors.write("loupe: \(error.message)\n")
        return .cannotOpen
      }
      if bytes.starts(with: Self.byteOrderMark) { bytes.removeFirst(Self.byteOrderMark.count) }
      if !check(bytes, at: path) { status = .statementFailed }
    }
    return status
  }

  /// - Returns: false if the file, or a line of it, is not a history.
  private func check(_ bytes: [UInt8], at path: String) -> Bool {
    do throws(EngineError) {
      if let history = try HistoryChecker.History(jepsen: bytes, id: path) {
        try check(history, at: path)
        return true
      }
    } catch {
      errors.write("\(path): \(error.message)\n")
      return false
    }
    var isValid = true
    for (index, line) in bytes.split(separator: 0x0A, omittingEmptySubsequences: false).enumerated()
    where line.contains(where: { $0 > 0x20 }) {
      let location = "\(path):\(index + 1)"
      do throws(EngineError) {
        try check(try HistoryChecker.History(line: Array(line)), at: location)
      } catch {
        errors.write("\(location): \(error.message)\n")
        isValid = false
      }
    }
    return isValid
  }

  private func check(_ history: HistoryChecker.History, at location: String) throws(EngineError) {
    let clock = SystemClock()
    let start = clock.monotonicNanoseconds
    let verdict = try HistoryChecker.check(history)
    let microseconds = (clock.monotonicNanoseconds - start) / 1000
    let took = JSON.Member("microseconds", .int(microseconds))
    output.write(JSON.object(verdict + [took]).serialized() + "\n")
    let isViolated = verdict.contains { $0.value == false && !$0.name.hasPrefix("G1") }
    guard let renderer, isViolated, let witness = try HistoryChecker.witness(in: history) else {
      return
    }
    renderer.render(Self.figure(of: witness, at: location), to: output)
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
