import Demos
import EngineAPI
import Rendering
import Shell
import Simulation

/// `loupe demo [NAME [PARAMETER=VALUE…]]…`: runs demos, or lists them if none is named.
struct DemonstrationPlayer {
  let output: DescriptorOutput
  let errors: DescriptorOutput
  let renderer: Renderer

  /// - Parameter isChecking: an unexpected result sets the exit status.
  func play(_ words: [String], seed: UInt64, isChecking: Bool) -> ExitStatus {
    let isAll = words == ["all"]
    let demonstrations: [Demonstration]
    do throws(EngineError) {
      demonstrations = isAll ? Demonstration.all : try Self.demonstrations(in: words)
    } catch {
      show(error)
      return .usage
    }
    if words.isEmpty { list() }
    var status = ExitStatus.ok
    for demonstration in demonstrations where !Signals.interrupt.isSet {
      let report: DemonstrationReport
      do throws(EngineError) { report = try play(demonstration, seed: seed) } catch {
        show(error, in: demonstration.name)
        status = .usage
        continue
      }
      let figure = DemonstrationViewModel(report, of: demonstration).figure()
      for line in renderer.lines(of: figure) { output.write(line + "\n") }
      if TerminalState.isInteractive, !isAll {
        output.write(
          "To watch it step by step, start loupe and type \\demo \(demonstration.name)\n")
      }
      if isAll { output.write("\n") }
      output.flush()
      if isChecking, !report.isAsExpected { status = .checkFailed }
    }
    return Signals.interrupt.isSet ? .interrupted : status
  }

  /// Parses the arguments into demos, each configured with the parameters that follow its name.
  private static func demonstrations(in words: [String]) throws(EngineError) -> [Demonstration] {
    var (rest, found) = (words[...], [Demonstration]())
    while let name = rest.popFirst() {
      let parameters = Array(rest.prefix { $0.contains("=") })
      guard !name.contains("="), name != "all" || parameters.isEmpty else {
        throw EngineError(
          "usage", .usage, "a parameter must follow the name of one demo",
          hint: "For example: loupe demo raft nodes=7")
      }
      rest = rest.dropFirst(parameters.count)
      let demonstration = try Demonstration.named(name, among: Demonstration.all)
      found.append(try demonstration.configured(with: parameters))
    }
    return found
  }

  /// - Throws: if the demo opened a family that this build omits. A demo handles engine errors
  ///   itself, so its report would show a failed experiment instead of the cause.
  private func play(_ demonstration: Demonstration, seed: UInt64) throws(EngineError)
    -> DemonstrationReport
  {
    let omitted = omittedFamilies.map { (names: $0, wasOpened: InterruptFlag()) }
    let placeholders = omitted.map { names, wasOpened in
      var family = names.placeholder
      family.open = { (_) throws(EngineError) in
        wasOpened.set()
        throw names.omissionError
      }
      return family
    }
    let report = demonstration.play(
      seed: seed, isQuick: Self.isUnoptimized, families: builtFamilies + placeholders)
    if let missing = omitted.first(where: \.wasOpened.isSet) { throw missing.names.omissionError }
    return report
  }

  private func show(_ error: EngineError, in demonstration: String? = nil) {
    errors.write("loupe: \(demonstration.map { "demo \($0): " } ?? "")\(error.message)\n")
    if let hint = error.hint { errors.write("HINT:  \(hint)\n") }
    errors.flush()
  }

  private func list() {
    let width = Demonstration.all.map(\.name.count).max() ?? 0
    for demonstration in Demonstration.all {
      let gap = String(repeating: " ", count: width - demonstration.name.count + 2)
      output.write(demonstration.name + gap + demonstration.summary + "\n")
    }
  }

  /// Whether assertions are enabled. Such a build is 30 times slower, so demos run fewer
  /// iterations.
  private static var isUnoptimized: Bool {
    var hasAssertions = false
    assert(
      {
        hasAssertions = true
        return true
      }())
    return hasAssertions
  }
}
